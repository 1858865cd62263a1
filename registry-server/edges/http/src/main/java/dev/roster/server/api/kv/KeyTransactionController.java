package dev.roster.server.api.kv;

import dev.roster.api.kv.KeyTransactionRequest;
import dev.roster.api.kv.KeyTransactionResult;
import dev.roster.api.kv.KeyTransactionResult.KeyOperationResult;
import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.api.wire.ResponseBudget;
import dev.roster.server.kv.Keys;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.Txn;
import dev.roster.server.web.Audited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Compares, reads and changes several keys at one revision. */
@RestController
final class KeyTransactionController {
    private final Keys keys;
    private final ResponseBudget budget;

    KeyTransactionController(Keys keys, ResponseBudget budget) {
        this.keys = keys;
        this.budget = budget;
    }

    /** A read-only transaction is allowed for readers and, like other reads, is not audited. */
    @PostMapping(path = "/api/v1/namespaces/{namespace}/key-transactions", consumes = MediaType.APPLICATION_JSON_VALUE, produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @Audited("key.transaction")
    KeyTransactionResult transact(Caller caller, @PathVariable String namespace,
            @RequestBody KeyTransactionRequest request,
            HttpServletResponse response) {
        Txn txn = TransactionReader.read(request);
        if (Stream.concat(txn.then().stream(), txn.otherwise().stream()).allMatch(QueryKeys.class::isInstance)) {
            AuditContext.end();
        }
        TxnResult result = KeyProblems.awaitLeased(() -> keys.commit(caller, KeyParameters.tree(namespace), txn));
        RevisionHeader.set(response, result.revision().value());
        takeRoom(caller, result);
        return new KeyTransactionResult(result.revision().value(), result.succeeded(),
                result.results().stream().map(KeyTransactionController::told).toList());
    }

    /** A transaction that has written must not look rejected, or the client would retry it. */
    private void takeRoom(Caller caller, TxnResult result) {
        try {
            budget.take(caller, result.results().stream()
                    .flatMap(one -> one instanceof KeysFound found ? found.keys().stream() : Stream.empty()),
                    KeyRecords.WHOLE);
        } catch (ProblemException e) {
            if (result.results().stream().allMatch(KeysFound.class::isInstance)) {
                throw e;
            }
            throw new ProblemException(
                    ProblemReport.of(ProblemKind.OUTCOME_UNKNOWN, "The transaction was executed at revision "
                            + result.revision().value() + ", but there is not enough memory to return its results"));
        }
    }

    private static KeyOperationResult told(OperationResult result) {
        if (result instanceof KeysFound found) {
            return new KeyOperationResult(found.count(), found.keys().stream().map(KeyRecords::entry).toList());
        }
        return new KeyOperationResult(result instanceof OperationResult.KeysDeleted deleted ? deleted.count() : 1,
                List.of());
    }
}
