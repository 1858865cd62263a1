package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.etcd.Comparison;
import dev.roster.etcd.DeleteRangeRequest;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.TxnRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.stream.Stream;

/** Converts KV requests to operations, and rejects what etcd rejects before it reads any key. */
final class KvRequests {

    /**
     * Limit (etcd): Comparisons of a transaction, and operations in each branch.
     *
     * <p>Maximum list length of a transaction, as in etcd. A nested one gets what the longest outer list leaves.
     */
    private static final int MAX_LIST = 128;

    private KvRequests() {}

    static QueryKeys query(RangeRequest request) {
        int limit = request.getLimit() > 0 ? Math.clamp(request.getLimit(), 1, Integer.MAX_VALUE) : Integer.MAX_VALUE;
        KeyQuery query = new KeyQuery(KeyMessages.range(request.getKey(), request.getRangeEnd()), limit, order(request),
                detail(request), bounds(request.getMinModRevision(), request.getMaxModRevision()),
                bounds(request.getMinCreateRevision(), request.getMaxCreateRevision()));
        return new QueryKeys(query, request.getRevision() > 0 ? new Revision(request.getRevision()) : null);
    }

    static Operation put(PutRequest request) {
        Key key = KeyMessages.key(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw EtcdException.invalid("etcdserver: value is provided");
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw EtcdException.invalid("etcdserver: lease is provided");
        }
        Value value = request.getIgnoreValue() ? null : KeyMessages.value(request.getValue());
        LeaseId lease = request.getIgnoreLease() ? null : new LeaseId(request.getLease());
        return value == null || lease == null
                ? new UpdateKey(key, value, lease, request.getPrevKv())
                : new PutKey(key, value, lease, request.getPrevKv());
    }

    static DeleteKeys delete(DeleteRangeRequest request) {
        return new DeleteKeys(KeyMessages.range(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    static Txn txn(TxnRequest request) {
        Txn txn = txn(request, MAX_LIST);
        WriteSet.check(txn);
        return txn;
    }

    /** Returns the ranges, puts and deletions of all branches. */
    static Stream<RequestOp> leaves(TxnRequest request) {
        return Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
                .flatMap(step -> step.hasRequestTxn() ? leaves(step.getRequestTxn()) : Stream.of(step));
    }

    private static Txn txn(TxnRequest request, int allowed) {
        int left = allowed
                - Math.max(request.getCompareCount(), Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (left < 0) {
            throw new EtcdException(Statuses.TOO_MANY_OPERATIONS);
        }
        return new Txn(request.getCompareList().stream().map(KvRequests::compare).toList(),
                request.getSuccessList().stream().map(step -> operation(step, left)).toList(),
                request.getFailureList().stream().map(step -> operation(step, left)).toList());
    }

    private static Operation operation(RequestOp step, int allowed) {
        return switch (step.getRequestCase()) {
            case REQUEST_RANGE -> query(step.getRequestRange());
            case REQUEST_PUT -> put(step.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(step.getRequestDeleteRange());
            case REQUEST_TXN -> txn(step.getRequestTxn(), allowed);
            case REQUEST_NOT_SET -> throw new EtcdException(Statuses.KEY_NOT_FOUND);
        };
    }

    private static Compare compare(Comparison given) {
        KeyRange range = KeyMessages.range(given.getKey(), given.getRangeEnd());
        Compare.Relation relation = switch (given.getResult()) {
            case EQUAL -> Compare.Relation.EQUAL;
            case GREATER -> Compare.Relation.GREATER;
            case LESS -> Compare.Relation.LESS;
            case NOT_EQUAL -> Compare.Relation.NOT_EQUAL;
            case UNRECOGNIZED -> throw new InvalidArgumentException("result", given.getResultValue(), "0 to 3");
        };
        return switch (given.getTarget()) {
            case VERSION -> new Compare(range, Compare.Field.VERSION, relation, given.getVersion(), null);
            case CREATE -> new Compare(range, Compare.Field.CREATED, relation, given.getCreateRevision(), null);
            case MOD -> new Compare(range, Compare.Field.MODIFIED, relation, given.getModRevision(), null);
            case LEASE -> new Compare(range, Compare.Field.LEASE, relation, given.getLease(), null);
            case VALUE -> new Compare(range, Compare.Field.VALUE, relation, 0, KeyMessages.value(given.getValue()));
            case UNRECOGNIZED -> throw new InvalidArgumentException("target", given.getTargetValue(), "0 to 4");
        };
    }

    private static KeyQuery.Order order(RangeRequest request) {
        KeyQuery.Field field = switch (request.getSortTarget()) {
            case KEY -> KeyQuery.Field.KEY;
            case VERSION -> KeyQuery.Field.VERSION;
            case CREATE -> KeyQuery.Field.CREATED;
            case MOD -> KeyQuery.Field.MODIFIED;
            case VALUE -> KeyQuery.Field.VALUE;
            case UNRECOGNIZED -> null;
        };
        if (field == null || request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED) {
            throw EtcdException.invalid("etcdserver: invalid sort option");
        }
        return new KeyQuery.Order(field, request.getSortOrder() == RangeRequest.SortOrder.DESCEND);
    }

    private static KeyQuery.Detail detail(RangeRequest request) {
        if (request.getCountOnly()) {
            return KeyQuery.Detail.COUNT;
        }
        return request.getKeysOnly() ? KeyQuery.Detail.WITHOUT_VALUE : KeyQuery.Detail.WHOLE;
    }

    private static KeyQuery.Bounds bounds(long least, long most) {
        return new KeyQuery.Bounds(Math.max(least, 0), most == 0 ? Long.MAX_VALUE : Math.max(most, 0));
    }
}
