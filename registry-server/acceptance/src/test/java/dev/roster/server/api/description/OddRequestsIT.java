package dev.roster.server.api.description;

import org.junit.jupiter.api.Tag;

/** {@link OddRequestsTest} with many requests per operation. */
@Tag("long")
class OddRequestsIT extends OddRequestsTest {

    @Override
    int variations() {
        return 200;
    }
}
