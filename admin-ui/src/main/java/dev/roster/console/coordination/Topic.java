package dev.roster.console.coordination;

import java.util.List;
import java.util.Locale;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** A kind of thing by which programs coordinate. */
enum Topic {

    LOCKS, SEMAPHORES, ELECTIONS, QUEUES, BARRIERS, COUNTERS, SESSIONS;

    /** Those that sessions hold, or wait for in a queue. */
    static final List<Topic> CLAIMED = List.of(LOCKS, ELECTIONS, SEMAPHORES);

    /** Reads a part of a path; there is no page if it names none of {@code among}. */
    static Topic of(String key, List<Topic> among) {
        return among.stream().filter(topic -> topic.key().equals(key)).findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    /** Its name in addresses of the console and of the API, and in texts. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The path of one of them in the API, with variables for namespace and name. */
    String resource() {
        return "/namespaces/{namespace}/" + key() + "/{name}";
    }

    /** The page that lists them. */
    String list(String ns) {
        return "/console/ns/" + ns + "/coordination?show=" + key();
    }

    /** The page of one of them. Names that the server has accepted need no escaping. */
    String page(String ns, String name) {
        return "/console/ns/" + ns + "/coordination/" + key() + "/" + name;
    }
}
