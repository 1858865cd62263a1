package dev.roster.server.doctor;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;

/**
 * How to query members.
 *
 * @param urls their addresses; if empty, the member of the settings, if it runs
 * @param authorization value of the Authorization header
 */
public record MemberAccess(HttpClient client, List<URI> urls, String authorization) {

    public MemberAccess {
        urls = List.copyOf(urls);
    }

    @Override
    public String toString() {
        return "MemberAccess" + urls;
    }
}
