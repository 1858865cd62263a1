package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** {@code /v2/members} and {@code /v2/machines}. Reads are open: clients discover members before they sign in. */
final class MembersHandler {

    private static final Operation LIST = Operation.read("v2.member-list").open();
    private static final Operation ADD = Calls.administration("v2.member-add", "member.add");
    private static final Operation UPDATE = Operation.read("v2.member-update").needs(Role.ADMIN);
    private static final Operation REMOVE = Calls.administration("v2.member-remove", "member.remove");

    private final EtcdMembers members;
    private final Calls calls;

    MembersHandler(EtcdMembers members, Calls calls) {
        this.members = members;
        this.calls = calls;
    }

    void machines(HttpExchange exchange) {
        if (Calls.allows(exchange, "GET", "HEAD")) {
            calls.answer(exchange, LIST, _ -> Responses.text(200,
                    members.list().stream().flatMap(member -> member.clientUrls().stream()).sorted()
                            .collect(Collectors.joining(", "))));
        }
    }

    /** @param name what follows in the path: nothing, {@code leader} or an id */
    void handle(HttpExchange exchange, String name) {
        if (!(name.isEmpty()
                ? Calls.allows(exchange, "GET", "POST")
                : Calls.allows(exchange, "GET", "DELETE", "PUT"))) {
            return;
        }
        switch (exchange.method()) {
            case "POST" -> calls.answer(exchange, ADD, caller -> {
                throw members.refusalToAdd(caller, peerUrls(exchange));
            });
            case "PUT" -> calls.answer(exchange, UPDATE, Map.of("member", name), caller -> {
                members.update(caller, id(name), peerUrls(exchange));
                return Responses.NO_CONTENT;
            });
            case "DELETE" -> calls.answer(exchange, REMOVE, Map.of("member", name), caller -> {
                members.remove(caller, id(name));
                return Responses.NO_CONTENT;
            });
            default -> calls.answer(exchange, LIST, _ -> Responses.line(200, get(name)));
        }
    }

    private JsonNode get(String name) {
        return switch (name) {
            case "" -> Json.object().putPOJO("members", members.list().stream().map(MembersHandler::json).toList());
            case "leader" -> json(members.leader().orElseThrow(() -> new HttpError(503, "During election")));
            default -> throw new HttpError(404, "Not found");
        };
    }

    private static JsonNode json(EtcdMembers.Member member) {
        return Json.object().put("id", Long.toHexString(member.id())).put("name", member.name())
                .putPOJO("peerURLs", member.peerUrls()).putPOJO("clientURLs", member.clientUrls());
    }

    private static long id(String hex) {
        try {
            return Long.parseUnsignedLong(hex, 16);
        } catch (NumberFormatException e) {
            throw HttpError.noSuchMember(hex);
        }
    }

    private static List<String> peerUrls(HttpExchange exchange) {
        String type = Objects.toString(exchange.header("Content-Type"), "").split(";", 2)[0].strip();
        if (!type.equalsIgnoreCase(Responses.JSON)) {
            throw new HttpError(415, "Bad Content-Type " + type + ", accept " + Responses.JSON);
        }
        return Json.texts(Json.body(exchange).path("peerURLs"));
    }
}
