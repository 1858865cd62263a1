package dev.roster.server.api.kv;

import dev.roster.api.kv.KeyCondition;
import dev.roster.api.kv.KeyOperation;
import dev.roster.api.kv.KeyTransactionRequest;
import dev.roster.api.kv.ValueText;
import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Compare.Field;
import dev.roster.server.store.Compare.Relation;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts a request to a transaction, and reports errors with their field path. */
final class TransactionReader {
    private TransactionReader() {}

    static Txn read(KeyTransactionRequest sent) {
        return new Txn(each("when", sent.when(), TransactionReader::compare),
                each("then", sent.then(), TransactionReader::operation),
                each("otherwise", sent.otherwise(), TransactionReader::operation));
    }

    private static <S, T> List<T> each(String field, @Nullable List<S> sent, BiFunction<String, S, T> reader) {
        if (sent == null) {
            return List.of();
        }
        if (sent.size() > KeyLimits.MAX_OPERATIONS) {
            throw ProblemException.invalidArgument(field, sent.size() + " entries",
                    "at most " + KeyLimits.MAX_OPERATIONS + " entries");
        }
        return IntStream.range(0, sent.size()).mapToObj(i -> reader.apply(field + "[" + i + "]", sent.get(i))).toList();
    }

    private static Compare compare(String path, KeyCondition sent) {
        KeyRange key = KeyRange.of(KeyRecords.key(path + ".key", sent.key()));
        long given = given(sent.value(), sent.valueBase64(), sent.version(), sent.createRevision(), sent.modRevision());
        if (given != 1) {
            throw ProblemException.invalidArgument(path, given + " of them",
                    "one of value, valueBase64, version, createRevision and modRevision");
        }
        Relation relation = switch (Objects.requireNonNullElse(sent.is(), KeyCondition.Relation.EQUAL)) {
            case EQUAL -> Relation.EQUAL;
            case UNEQUAL -> Relation.NOT_EQUAL;
            case LESS -> Relation.LESS;
            case GREATER -> Relation.GREATER;
        };
        if (sent.version() != null) {
            return new Compare(key, Field.VERSION, relation, sent.version(), null);
        }
        if (sent.createRevision() != null) {
            return new Compare(key, Field.CREATED, relation, sent.createRevision(), null);
        }
        if (sent.modRevision() != null) {
            return new Compare(key, Field.MODIFIED, relation, sent.modRevision(), null);
        }
        return new Compare(key, Field.VALUE, relation, 0, value(path, sent.value(), sent.valueBase64()));
    }

    private static Operation operation(String path, KeyOperation sent) {
        return switch (sent.action()) {
            case null -> throw ProblemException.invalidArgument(path + ".action", null, "get, put or delete");
            case GET -> new QueryKeys(KeyQuery.of(range(path, sent)));
            case PUT -> put(path, sent);
            case DELETE -> {
                if ("".equals(sent.prefix())) {
                    throw ProblemException.invalidArgument(path + ".prefix", "", "a prefix that is not empty");
                }
                yield new DeleteKeys(range(path, sent)).withoutPrevious();
            }
        };
    }

    private static KeyRange range(String path, KeyOperation sent) {
        if (given(sent.value(), sent.valueBase64(), sent.lease()) > 0) {
            throw ProblemException.invalidArgument(path, null, "value, valueBase64 and lease only in a put");
        }
        return KeyRecords.range(path, sent.key(), sent.prefix());
    }

    private static Operation put(String path, KeyOperation sent) {
        if (sent.prefix() != null) {
            throw ProblemException.invalidArgument(path + ".prefix", sent.prefix(), "none in a put, which takes a key");
        }
        LeaseId lease = sent.lease() == null ? LeaseId.NONE : KeyParameters.lease(path + ".lease", sent.lease());
        return new PutKey(KeyRecords.key(path + ".key", sent.key()), value(path, sent.value(), sent.valueBase64()),
                lease)
                .withoutPrevious();
    }

    private static Value value(String path, @Nullable String text, @Nullable String base64) {
        if (given(text, base64) != 1) {
            throw ProblemException.invalidArgument(path + ".value", null, "either value or valueBase64");
        }
        try {
            return KeyParameters.value(path + ".value", ValueText.bytes(text, base64));
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalidArgument(path + ".valueBase64", null, "base64, without line ends");
        }
    }

    private static long given(@Nullable Object... fields) {
        return Arrays.stream(fields).filter(Objects::nonNull).count();
    }
}
