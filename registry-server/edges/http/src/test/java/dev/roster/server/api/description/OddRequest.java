package dev.roster.server.api.description;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** An example with something odd about it, as it goes over the wire. */
record OddRequest(String operation, byte[] bytes) {
    private static final List<String> MEDIA_TYPES = List.of("", "x", "text/plain", "application/xml",
            "application/json;charset=utf-16", "application/json;charset=nonsense", "application/x-www-form-urlencoded",
            "multipart/form-data", "multipart/form-data;boundary=x", "application/octet-stream", "application/json, x");

    private static final List<String> HEADERS = List.of("Accept: text/html", "Accept: x", "Accept: */*;q=x",
            "Accept: application/json;q=0", "Accept-Language: x;;q=", "Accept-Encoding: gzip;q=x", "Range: bytes=5-1",
            "Content-Encoding: gzip", "If-Modified-Since: x", "If-None-Match: W/", "If-None-Match: *", "If-Match: *",
            "Cookie: a=\u0000;;=", "Request-Id: a b", "X-Forwarded-For: x", "Forwarded: for=\"", "Odd", ": odd",
            "Odd: ü",
            "Odd: " + "x".repeat(20_000), "Origin: null", "Roster-Min-Revision: x", "Roster-Min-Revision: -1",
            "Roster-Min-Revision: 99999999999999999999");

    /** Makes a request whose oddities depend on nothing but the random numbers. */
    static OddRequest of(ExampleRequest example, String credentials, Random random) {
        OddValues odd = new OddValues(random);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (example.body() != null) {
            body.writeBytes(bytes(odd.json(example.body()), random));
        } else if (example.mediaType() != null) {
            body.writeBytes(bytes(odd.text(), random));
        }
        StringBuilder head = new StringBuilder(example.method()).append(' ').append(path(example, odd, random))
                .append(query(example, odd, random)).append(" HTTP/1.1\r\nHost: localhost\r\nAuthorization: ")
                .append(credentials).append("\r\nContent-Length: ").append(body.size()).append("\r\n");
        if (example.mediaType() != null) {
            head.append("Content-Type: ")
                    .append(random.nextInt(15) == 0 ? odd.one(MEDIA_TYPES) : example.mediaType()).append("\r\n");
        }
        example.headers().forEach((name, value) -> {
            if (random.nextBoolean()) {
                // A revision that is yet to come is waited for.
                boolean isOdd = random.nextInt(3) == 0 && !name.equals("Roster-Min-Revision");
                head.append(name).append(": ").append(isOdd ? odd.text() : value).append("\r\n");
            }
        });
        if (random.nextInt(8) == 0) {
            head.append(odd.one(HEADERS)).append("\r\n");
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.writeBytes(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        whole.writeBytes(body.toByteArray());
        return new OddRequest(example.operation(), whole.toByteArray());
    }

    private static byte[] bytes(String body, Random random) {
        return switch (random.nextInt(40)) {
            case 0 -> body.getBytes(StandardCharsets.UTF_16);
            case 1 -> (body + "ü").getBytes(StandardCharsets.ISO_8859_1);
            default -> body.getBytes(StandardCharsets.UTF_8);
        };
    }

    private static String path(ExampleRequest example, OddValues odd, Random random) {
        String path = example.path();
        for (Map.Entry<String, String> variable : example.variables().entrySet()) {
            String value = switch (random.nextInt(16)) {
                case 0 -> odd.encoded();
                case 1, 2 -> encode(odd.text());
                default -> encode(variable.getValue());
            };
            path = path.replace("{" + variable.getKey() + "}", value);
        }
        return path;
    }

    private static String query(ExampleRequest example, OddValues odd, Random random) {
        Map<String, String> given = new LinkedHashMap<>();
        example.query().forEach((name, value) -> {
            if (random.nextInt(3) == 0) {
                given.put(name, switch (random.nextInt(5)) {
                    case 0 -> odd.encoded();
                    case 1, 2 -> encode(odd.text());
                    default -> encode(value);
                });
            }
        });
        List<String> parts = new ArrayList<>();
        given.forEach((name, value) -> parts.add(name + "=" + value));
        switch (random.nextInt(20)) {
            case 0 -> parts.add("unknown=" + odd.encoded());
            case 1 -> parts.addAll(List.copyOf(parts));
            case 2 -> parts.add(odd.encoded());
            default -> {
                // As it is.
            }
        }
        return parts.isEmpty() ? "" : "?" + String.join("&", parts);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        String text = new String(bytes, StandardCharsets.UTF_8).replaceFirst("Authorization: .*\r\n", "");
        return text.length() > 1500 ? text.substring(0, 1500) + "…" : text;
    }
}
