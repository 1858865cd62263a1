package dev.roster.system.sso;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.directory.Visitor;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Map;

/** A change set in the namespace {@code shop}. Callers are given by their {@code Authorization} header. */
record Review(Visitor api, String path) {
    static final String SHOP = "/namespaces/shop";
    static final String EDITOR = "{\"role\": \"editor\"}";

    static void require(Visitor api, String admin) throws IOException, InterruptedException {
        api.call("PUT", SHOP + "/publish-rules", admin, "{\"reviewRequired\": true}");
    }

    /** Creates a group that has only this grant in the namespace. */
    static void grant(Visitor api, String admin, String group, String grant) throws IOException, InterruptedException {
        api.call("PUT", "/groups/" + group, admin, "{\"role\": \"none\"}");
        api.call("PUT", SHOP + "/grants/group:" + group, admin, "{\"grants\": [" + grant + "]}");
    }

    /** Drafts the next version of an item, and requests its review. */
    static Review request(Visitor api, String author, String item, int baseVersion, String yaml)
            throws IOException, InterruptedException {
        Review review = new Review(api, SHOP + "/change-sets/"
                + api.call("POST", SHOP + "/change-sets", author, "{\"title\": \"Update\"}").required("id").asLong());
        Visitor.json(review.send("PUT", "/drafts/" + item, author, """
                {"action": "publish", "format": "yaml", "content": "%s", "baseVersion": %d}""".formatted(yaml,
                baseVersion)));
        Visitor.json(review.act(author, "request_review"));
        return review;
    }

    HttpResponse<String> act(String caller, String action) throws IOException, InterruptedException {
        return send("POST", "/actions", caller, "{\"action\": \"" + action + "\"}");
    }

    void approveAndPublish(String reviewer) throws IOException, InterruptedException {
        Visitor.json(act(reviewer, "approve"));
        assertThat(act(reviewer, "publish").body()).contains("\"published\"");
    }

    private HttpResponse<String> send(String method, String below, String caller, String json)
            throws IOException, InterruptedException {
        long number = api.call("GET", path + "?consistency=linearizable", caller, "").required("number").asLong();
        return api.send(method, path + below, caller, json, Map.of("If-Match", "\"" + number + "\""));
    }
}
