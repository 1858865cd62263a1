package dev.roster.server.agent.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.roster.server.agent.Wire;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Puts the agent's URL into etcd's member lists. Clients that discover their endpoints, as {@code etcdctl} v2 does
 * before each command, would otherwise bypass the agent.
 */
final class EtcdMemberLists {

    private static final Pattern PATHS = Pattern.compile(
            "/v2/(machines|members(/|/leader)?)|/v3(beta)?/cluster/member/list|/etcdserverpb\\.Cluster/MemberList");

    private static final int MAX_BYTES = 1 << 20;

    /** A gRPC message begins with a compression flag and its length. */
    private static final int PREFIX_BYTES = 5;

    // The field numbers of MemberListResponse.members and Member.clientURLs.
    private static final int MEMBERS = 2;
    private static final int CLIENT_URLS = 4;

    private EtcdMemberLists() {}

    static boolean isOne(Exchange exchange) {
        return PATHS.matcher(exchange.path()).matches() && !exchange.method().equals("HEAD");
    }

    /** Reads a successful response, and returns it with the URL by which the caller has reached the agent. */
    static byte[] rewrite(Exchange exchange, InputStream response) throws IOException {
        String url = exchange.ownUrl();
        byte[] body = response.readNBytes(MAX_BYTES);
        if (exchange.isHttp2()) {
            return body.length <= PREFIX_BYTES ? body : inProtobuf(body, url);
        }
        return exchange.path().equals("/v2/machines") ? url.getBytes(StandardCharsets.UTF_8) : inJson(body, url);
    }

    private static byte[] inJson(byte[] body, String url) throws IOException {
        try {
            JsonNode list = Wire.JSON.readTree(body);
            list.findParents("clientURLs").forEach(member -> ((ObjectNode) member).putArray("clientURLs").add(url));
            return Wire.JSON.writeValueAsBytes(list);
        } catch (JacksonException e) {
            throw new IOException("the member list is not JSON", e);
        }
    }

    private static byte[] inProtobuf(byte[] body, String url) throws IOException {
        UnknownFieldSet list = UnknownFieldSet.parseFrom(ByteString.copyFrom(body).substring(PREFIX_BYTES));
        Field urls = Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(url)).build();
        Field.Builder members = Field.newBuilder();
        for (ByteString member : list.getField(MEMBERS).getLengthDelimitedList()) {
            members.addLengthDelimited(
                    UnknownFieldSet.parseFrom(member).toBuilder().addField(CLIENT_URLS, urls).build().toByteString());
        }
        byte[] message = list.toBuilder().addField(MEMBERS, members.build()).build().toByteArray();
        return ByteBuffer.allocate(PREFIX_BYTES + message.length).put((byte) 0).putInt(message.length).put(message)
                .array();
    }
}
