package dev.roster.client;

import java.net.http.HttpHeaders;

/**
 * A response as the server sent it, successful or not.
 *
 * @param status HTTP status
 * @param headers response headers
 * @param body the body, decoded as UTF-8
 * @param truncated whether the body was longer than the caller's limit
 */
public record ApiResponse(int status, HttpHeaders headers, String body, boolean truncated) {}
