package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.etcd.DeleteRangeResponse;
import dev.roster.etcd.PutResponse;
import dev.roster.etcd.RangeResponse;
import dev.roster.etcd.ResponseHeader;
import dev.roster.etcd.ResponseOp;
import dev.roster.etcd.TxnResponse;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeyPut;
import dev.roster.server.store.OperationResult.KeysDeleted;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.OperationResult.KeysRead;

/**
 * Makes the responses of KV. An instance walks the results of one transaction, since the header of each step has the revision that the
 * step saw: the old one until something is written, the new one from then on.
 */
final class KvResponses {
    private final long revision;
    private boolean beforeFirstWrite;

    private KvResponses(TxnResult result) {
        this.revision = result.revision().value();
        this.beforeFirstWrite = wrote(result);
    }

    static RangeResponse range(ResponseHeader header, KeysFound found) {
        RangeResponse.Builder response = RangeResponse.newBuilder().setHeader(header).setMore(found.more())
                .setCount(found.count());
        found.keys().forEach(key -> response.addKvs(KeyMessages.pair(key)));
        return response.build();
    }

    static PutResponse put(ResponseHeader header, KeyPut put) {
        PutResponse.Builder response = PutResponse.newBuilder().setHeader(header);
        if (put.previous() != null) {
            response.setPrevKv(KeyMessages.pair(put.previous()));
        }
        return response.build();
    }

    static DeleteRangeResponse delete(ResponseHeader header, KeysDeleted deleted) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder().setHeader(header)
                .setDeleted(deleted.count());
        deleted.previous().forEach(key -> response.addPrevKvs(KeyMessages.pair(key)));
        return response.build();
    }

    static TxnResponse txn(ResponseHeader header, TxnResult result) {
        return new KvResponses(result).steps(header, result);
    }

    private TxnResponse steps(ResponseHeader header, TxnResult result) {
        TxnResponse.Builder response = TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
        result.results().forEach(step -> response.addResponses(step(step)));
        return response.build();
    }

    private ResponseOp.Builder step(OperationResult result) {
        ResponseOp.Builder step = ResponseOp.newBuilder();
        return switch (result) {
            case KeysFound found -> step.setResponseRange(range(headerAfter(found), found));
            case KeyPut put -> step.setResponsePut(put(headerAfter(put), put));
            case KeysDeleted deleted -> step.setResponseDeleteRange(delete(headerAfter(deleted), deleted));
            case TxnResult nested -> step.setResponseTxn(steps(ResponseHeader.getDefaultInstance(), nested));
            case KeysRead _ -> throw new IllegalStateException("Every range is asked for as a query");
        };
    }

    private ResponseHeader headerAfter(OperationResult result) {
        beforeFirstWrite &= !wrote(result);
        return ResponseHeader.newBuilder().setRevision(beforeFirstWrite ? revision - 1 : revision).build();
    }

    private static boolean wrote(OperationResult result) {
        return switch (result) {
            case KeyPut _ -> true;
            case KeysDeleted deleted -> deleted.count() > 0;
            case TxnResult txn -> txn.results().stream().anyMatch(KvResponses::wrote);
            case KeysFound _,KeysRead _ -> false;
        };
    }
}
