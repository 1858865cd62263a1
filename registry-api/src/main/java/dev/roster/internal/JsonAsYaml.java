package dev.roster.internal;

/**
 * Rewrites JSON for Spring Boot's YAML loader, which reports lines. JSON is almost a subset of YAML, but YAML forbids
 * tabs between tokens and escaped slashes, needs some characters escaped, and needs a key's colon on the same line and
 * within a limited distance. Values keep their line numbers.
 */
public final class JsonAsYaml {

    /** Longer keys get YAML's explicit key indicator. */
    private static final int LONGEST_NAME = 1_000;

    private final String json;
    private final StringBuilder yaml;
    private int start;
    private int end;

    private JsonAsYaml(String json) {
        this.json = json;
        this.yaml = new StringBuilder(json.length());
    }

    /** Returns the same document; the text must be JSON. */
    public static String of(String json) {
        JsonAsYaml writer = new JsonAsYaml(json);
        int at = 0;
        while (at < json.length()) {
            at = writer.write(at);
        }
        return writer.yaml.toString();
    }

    /** Writes the token at an offset outside of strings, and returns the next offset. */
    private int write(int at) {
        char c = json.charAt(at);
        if (c == '"') {
            return string(at);
        }
        if (c == ':') {
            String blanks = yaml.substring(end);
            yaml.setLength(end);
            yaml.append(c).append(blanks);
            if (end - start > LONGEST_NAME) {
                yaml.insert(start, "? ");
            }
        } else {
            yaml.append(c == '\t' ? ' ' : c);
        }
        return at + 1;
    }

    private int string(int from) {
        start = yaml.length();
        yaml.append('"');
        int at = from + 1;
        while (json.charAt(at) != '"') {
            char c = json.charAt(at);
            if (c == '\\') {
                at++;
                yaml.append(json.charAt(at) == '/' ? "" : "\\").append(json.charAt(at));
            } else if ((c >= 0x7F && c <= 0x9F) || c == 0x2028 || c == 0x2029 || c == 0xFFFE || c == 0xFFFF) {
                yaml.append("\\u%04x".formatted((int) c));
            } else {
                yaml.append(c);
            }
            at++;
        }
        yaml.append('"');
        end = yaml.length();
        return at + 1;
    }
}
