package dev.roster.server.config.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines which document a list comes from. Spring Boot's binder takes all elements from the highest-precedence
 * document that has any, or that sets the whole list (to empty, say). A list has an element 0; maps are merged.
 */
public final class SpringLists {
    private static final String FIRST = ".0";

    /** Maximum name segments examined; documents are not nested any deeper. */
    private static final int MAX_PARTS = 100;

    /** For each list's path, the last document that defines it. */
    private final Map<String, Integer> last = new HashMap<>();

    /** Indexes the active documents, given in order; later ones win. */
    public SpringLists(List<SpringDocument> documents) {
        for (int i = 0; i < documents.size(); i++) {
            for (SpringName name : documents.get(i).names()) {
                int first = first(name.path());
                if (first > 0) {
                    // Nested lists come from the same document as the outer one.
                    last.put(name.path().substring(0, first), i);
                }
            }
        }
        for (int i = 0; i < documents.size() && !last.isEmpty(); i++) {
            for (SpringName name : documents.get(i).names()) {
                Integer other = last.get(name.path());
                if (other != null && other < i) {
                    last.put(name.path(), i);
                }
            }
        }
    }

    private static int first(String path) {
        int at = path.indexOf(FIRST);
        while (at >= 0) {
            int end = at + FIRST.length();
            if (end == path.length() || path.charAt(end) == '.') {
                return at;
            }
            at = path.indexOf(FIRST, end);
        }
        return -1;
    }

    /** Returns the path of the list in another document that overrides a property; empty if there is none. */
    public String hiddenBy(int document, SpringName name) {
        if (last.isEmpty()) {
            return "";
        }
        String path = name.path();
        int end = path.indexOf('.');
        for (int parts = 1; parts < MAX_PARTS; parts++) {
            String list = end < 0 ? path : path.substring(0, end);
            Integer winner = last.get(list);
            if (winner != null) {
                return winner == document ? "" : list;
            }
            if (end < 0) {
                break;
            }
            end = path.indexOf('.', end + 1);
        }
        return "";
    }
}
