package dev.roster.server.config.git.jgit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteRulesTest {

    @Test
    void allowsUrlsByWholeNames() {
        RemoteRules rules = new RemoteRules(
                List.of("https://a.example", "https://b.example/shop", "https://c.example/", "git@d.example:"),
                _ -> false, List::of, Duration.ZERO, 1);

        assertThat(List.of("https://a.example/x.git", "https://b.example/shop", "https://b.example/shop/x.git",
                "https://c.example/x.git", "git@d.example:x.git")).allMatch(rules::allows);
        assertThat(List.of("https://a.example.org/x.git", "https://b.example/shop-fork/x.git"))
                .noneMatch(rules::allows);
    }
}
