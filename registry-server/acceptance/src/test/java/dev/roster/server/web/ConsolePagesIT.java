package dev.roster.server.web;

import org.junit.jupiter.api.Tag;

/** {@link ConsolePagesTest} with all combinations of pages, forms and odd values. */
@Tag("long")
class ConsolePagesIT extends ConsolePagesTest {

    @Override
    boolean sampled() {
        return true;
    }
}
