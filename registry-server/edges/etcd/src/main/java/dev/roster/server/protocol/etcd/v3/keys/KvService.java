package dev.roster.server.protocol.etcd.v3.keys;

import com.google.protobuf.Message;
import dev.roster.etcd.CompactionRequest;
import dev.roster.etcd.DeleteRangeRequest;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.ResponseHeader;
import dev.roster.etcd.TxnRequest;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.ReadBudget;
import dev.roster.server.kv.Tree;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.security.Caller;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.OperationResult.KeyPut;
import dev.roster.server.store.OperationResult.KeysDeleted;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The service {@code etcdserverpb.KV}: ranges, puts, deletions, transactions and compaction. */
public final class KvService implements EtcdService {
    private static final Operation RANGE = Operation.read("kv.range");
    private static final Operation DELETE_KEY = Operation.write("kv.delete", "key.delete")
            .prioritized(WritePriority.INCIDENT);
    private static final Operation DELETE_RANGE = Operation.audited("kv.delete", "key.delete-range");
    private static final Operation READING_TXN = Operation.read("kv.txn");
    private static final Operation WRITING_TXN = Operation.write("kv.txn", "key.transaction");
    private static final Operation RANGE_DELETING_TXN = Operation.audited("kv.txn", "key.transaction");

    private final Keys keys;
    private final KeyLeases leases;
    private final Tree tree;
    private final Headers headers;

    /** Serves the keys of a tree. */
    public KvService(Keys keys, KeyLeases leases, Tree tree, Headers headers) {
        this.keys = keys;
        this.leases = leases;
        this.tree = tree;
        this.headers = headers;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(
                Call.named("etcdserverpb.KV/Range", RangeRequest.getDefaultInstance()).at("kv/range")
                        .budgeted(_ -> RANGE, this::range),
                Call.named("etcdserverpb.KV/Put", PutRequest.getDefaultInstance()).at("kv/put")
                        .about(request -> KeyMessages.target(request.getKey()))
                        .unary(Operation.write("kv.put", "key.put"), this::put),
                Call.named("etcdserverpb.KV/DeleteRange", DeleteRangeRequest.getDefaultInstance()).at("kv/deleterange")
                        .about(request -> KeyMessages.target(request.getKey(), request.getRangeEnd()))
                        .unary(request -> request.getRangeEnd().isEmpty() ? DELETE_KEY : DELETE_RANGE, this::delete),
                Call.named("etcdserverpb.KV/Txn", TxnRequest.getDefaultInstance()).at("kv/txn")
                        .about(request -> widestWrite(request).map(KvService::targetOf).orElse(Map.of()))
                        .budgeted(KvService::operationOf, this::txn),
                Call.named("etcdserverpb.KV/Compact", CompactionRequest.getDefaultInstance()).at("kv/compaction")
                        .about(request -> Map.of("revision", Long.toString(request.getRevision())))
                        .unary(Operation.audited("kv.compact", "key.compact"), this::compact));
    }

    private CompletableFuture<Message> range(Caller caller, RangeRequest request, ReadBudget budget) {
        QueryKeys asked = KvRequests.query(request);
        return keys.range(caller, tree, asked.query(), asked.at(), !request.getSerializable(), budget)
                .thenApply(found -> KvResponses.range(headers.at(found.revision().value()), found.keys()));
    }

    private CompletableFuture<Message> put(Caller caller, PutRequest request) {
        CompletableFuture<TxnResult> done = keys.commit(caller, tree, Txn.of(KvRequests.put(request)));
        if (request.getIgnoreValue() && request.getLease() != 0) {
            done = done.exceptionallyCompose(
                    failure -> blameTheLeaseFirst(caller, new LeaseId(request.getLease()), failure));
        }
        return done.thenApply(result -> KvResponses.put(headerOf(result), (KeyPut) result.results().getFirst()));
    }

    /** Where both key and lease are missing, etcd names the key within a transaction, and the lease outside of one. */
    private CompletableFuture<TxnResult> blameTheLeaseFirst(Caller caller, LeaseId lease, Throwable failure) {
        if (!(ProblemTable.unwrap(failure) instanceof KeyNotFoundException)) {
            return CompletableFuture.failedFuture(failure);
        }
        return leases.status(caller, tree, lease, false).thenCompose(found -> CompletableFuture
                .failedFuture(found.isPresent() ? failure : new LeaseNotFoundException(lease)));
    }

    private CompletableFuture<Message> delete(Caller caller, DeleteRangeRequest request) {
        return keys.commit(caller, tree, Txn.of(KvRequests.delete(request)))
                .thenApply(result -> KvResponses.delete(headerOf(result), (KeysDeleted) result.results().getFirst()));
    }

    private CompletableFuture<Message> txn(Caller caller, TxnRequest request, ReadBudget budget) {
        Txn txn = KvRequests.txn(request);
        List<RequestOp> leaves = KvRequests.leaves(request).toList();
        boolean serializable = !leaves.isEmpty()
                && leaves.stream().allMatch(step -> step.getRequestRange().getSerializable());
        return keys.commit(caller, tree, txn, !serializable, budget)
                .thenApply(result -> KvResponses.txn(headerOf(result), result));
    }

    private CompletableFuture<Message> compact(Caller caller, CompactionRequest request) {
        if (request.getRevision() < 0) {
            throw new EtcdException(Statuses.COMPACTED);
        }
        return keys.compact(caller, tree, new Revision(request.getRevision())).thenApply(headers::response);
    }

    private ResponseHeader headerOf(TxnResult result) {
        return headers.at(result.revision().value());
    }

    private static Operation operationOf(TxnRequest request) {
        return widestWrite(request).map(step -> deletesRange(step) ? RANGE_DELETING_TXN : WRITING_TXN)
                .orElse(READING_TXN);
    }

    /** Returns the step that is audited for a transaction: its first range deletion, else its first write. */
    private static Optional<RequestOp> widestWrite(TxnRequest request) {
        return KvRequests.leaves(request).filter(step -> step.hasRequestPut() || step.hasRequestDeleteRange())
                .reduce((first, later) -> deletesRange(later) && !deletesRange(first) ? later : first);
    }

    private static boolean deletesRange(RequestOp step) {
        return !step.getRequestDeleteRange().getRangeEnd().isEmpty();
    }

    private static Map<String, String> targetOf(RequestOp write) {
        DeleteRangeRequest deletion = write.getRequestDeleteRange();
        return write.hasRequestPut()
                ? KeyMessages.target(write.getRequestPut().getKey())
                : KeyMessages.target(deletion.getKey(), deletion.getRangeEnd());
    }
}
