package dev.roster.server.registry.check;

import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckRequest;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.CheckTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs an HTTP/1.1 check, with or without TLS. Reads only the status line, unless it follows a redirect. Interim
 * responses (RFC 9110 section 15.2) are skipped.
 */
final class HttpCall {

    /** Longest status line that is read. */
    private static final int MAX_LINE_BYTES = 512;

    /** Maximum number of 1xx responses; servers send one or two, plus early hints. */
    private static final int MAX_INTERIM_ANSWERS = 16;

    /** Maximum header size of a 1xx response. */
    private static final int MAX_INTERIM_BYTES = 16_384;

    private static final int SWITCHING_PROTOCOLS = 101;

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-5][0-9]{2})( .*)?");

    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_REDIRECT_HEADERS = 100;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final String LOCATION = "Location:";

    private final boolean followsRedirects;

    // Of the last response.
    private int status;
    private String location = "";

    private HttpCall(boolean followsRedirects) {
        this.followsRedirects = followsRedirects;
    }

    static Result make(Target target, CheckMethod.Http check, Deadline deadline, boolean followsRedirects)
            throws IOException, GeneralSecurityException {
        CheckMethod.Http next = check;
        for (int redirects = 0;; redirects++) {
            HttpCall call = new HttpCall(followsRedirects && redirects < MAX_REDIRECTS);
            Result result = call.send(target, next, deadline);
            next = call.location.isEmpty() ? null : call.redirected(target, next);
            if (next == null) {
                return result;
            }
        }
    }

    /** Returns null unless the location is on the same server, whose address the policy has approved. */
    private CheckMethod.@Nullable Http redirected(Target target, CheckMethod.Http check) {
        try {
            URI from = URI.create((check.tls() == null ? "http://" : "https://") + target.authority() + check.path());
            URI to = from.resolve(location);
            CheckRequest request = status < 307 && check.request().method().equals("POST")
                    ? new CheckRequest("GET", check.request().headers())
                    : check.request();
            return origin(from).equalsIgnoreCase(origin(to))
                    ? new CheckMethod.Http(to.getRawPath() + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery()),
                            check.port(), check.tls(), check.schedule(), request)
                    : null;
        } catch (RuntimeException e) {
            // The location is no URL, or no valid path of a check.
            return null;
        }
    }

    private static String origin(URI url) {
        return (url.getScheme() + "://" + url.getRawAuthority())
                .replaceFirst("https".equals(url.getScheme()) ? ":443$" : ":80$", "");
    }

    private static String location(InputStream input) throws IOException {
        for (int i = 0; i < MAX_REDIRECT_HEADERS; i++) {
            String header = line(input);
            if (header.isEmpty()) {
                break;
            }
            if (header.regionMatches(true, 0, LOCATION, 0, LOCATION.length())) {
                return header.substring(LOCATION.length()).strip();
            }
        }
        return "";
    }

    private Result send(Target target, CheckMethod.Http check, Deadline deadline)
            throws IOException, GeneralSecurityException {
        CheckTls tls = check.tls();
        try (Socket plain = BoundedSocket.connect(target, deadline)) {
            if (tls == null) {
                return ask(plain, target, check);
            }
            try (Socket secured = TlsTrust.over(plain, tls, target.host())) {
                return ask(secured, target, check);
            }
        }
    }

    private Result ask(Socket socket, Target target, CheckMethod.Http check) throws IOException {
        String asked = check.request().method() + " " + check.path();
        StringBuilder request = new StringBuilder(asked).append(" HTTP/1.1\r\n");
        headers(target, check)
                .forEach((name, values) -> values.forEach(value -> request.append(name + ": " + value + "\r\n")));
        socket.getOutputStream().write(request.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII));
        return answer(asked, socket.getInputStream());
    }

    private static Map<String, List<String>> headers(Target target, CheckMethod.Http check) {
        CheckTls tls = check.tls();
        String name = tls == null ? null : tls.serverName();
        CheckRequest request = check.request();
        Map<String, List<String>> headers = new LinkedHashMap<>();
        // Servers reject a Host that differs from the SNI name (421 Misdirected Request, or 400 in Jetty).
        headers.put("Host", List.of(name == null ? target.authority() : target.authority(name)));
        headers.put("User-Agent", List.of("Roster-Check"));
        headers.put("Accept", List.of("*/*"));
        headers.put("Connection", List.of("close"));
        if (request.method().equals("POST")) {
            headers.put("Content-Length", List.of("0"));
        }
        request.headers().keySet().forEach(given -> headers.keySet().removeIf(given::equalsIgnoreCase));
        headers.putAll(request.headers());
        return headers;
    }

    private Result answer(String request, InputStream input) throws IOException {
        for (int i = 0; i <= MAX_INTERIM_ANSWERS; i++) {
            Matcher matcher = STATUS_LINE.matcher(line(input));
            if (!matcher.matches()) {
                return Result.critical(request + ": the answer is not HTTP");
            }
            status = Integer.parseInt(matcher.group(1));
            if (status >= 200 || status == SWITCHING_PROTOCOLS) {
                location = followsRedirects && REDIRECTS.contains(status) ? location(input) : "";
                return judge(request + ": " + status, status);
            }
            if (!skipHeaders(input)) {
                return Result.critical(request + ": " + status + ", and headers that do not end");
            }
        }
        return Result.critical(request + ": more than " + MAX_INTERIM_ANSWERS + " answers, and none that counts");
    }

    private static Result judge(String output, int status) {
        if (status == 429) {
            return new Result(CheckStatus.WARNING, output);
        }
        return status >= 200 && status < 300 ? new Result(CheckStatus.PASSING, output) : Result.critical(output);
    }

    /** Reads to the empty line; returns whether there was one. */
    private static boolean skipHeaders(InputStream input) throws IOException {
        boolean empty = true;
        for (int size = 0; size < MAX_INTERIM_BYTES; size++) {
            int octet = input.read();
            if (octet < 0) {
                return false;
            }
            if (octet == '\n') {
                if (empty) {
                    return true;
                }
                empty = true;
            } else if (octet != '\r') {
                empty = false;
            }
        }
        return false;
    }

    private static String line(InputStream input) throws IOException {
        byte[] bytes = new byte[MAX_LINE_BYTES];
        int size = 0;
        while (size < bytes.length) {
            int octet = input.read();
            if (octet < 0 || octet == '\n') {
                break;
            }
            bytes[size++] = (byte) octet;
        }
        return new String(bytes, 0, size, StandardCharsets.ISO_8859_1).strip();
    }
}
