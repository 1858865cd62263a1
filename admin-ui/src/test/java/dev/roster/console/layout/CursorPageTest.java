package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Page;
import dev.roster.api.Problem;
import dev.roster.console.gateway.RefusedException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class CursorPageTest {

    @Test
    void beginsAgainWhenTheRevisionOfACursorIsGone() {
        Problem compacted = new Problem(URI.create("https://roster.dev/problems/revision-compacted"), "Compacted", 410,
                "Compacted.", "/", "revision-compacted", null, null, List.of(), null, null, null);

        CursorPage<String> page = CursorPage.read("old", cursor -> {
            if (cursor != null) {
                throw new RefusedException(compacted, null, null);
            }
            return new Page<>(7, List.of("first"), "new");
        });

        assertThat(page).isEqualTo(new CursorPage<>(List.of("first"), "new", true, true));
    }
}
