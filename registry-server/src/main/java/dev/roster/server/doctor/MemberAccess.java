package dev.roster.server.doctor;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;

/**
 * How members are asked.
 *
 * @param urls which ones; without any, the one of the settings if it runs
 * @param authorization value of the header of that name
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
