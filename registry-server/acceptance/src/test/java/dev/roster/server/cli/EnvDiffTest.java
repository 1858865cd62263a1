package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import org.junit.jupiter.api.Test;

class EnvDiffTest extends CommandTest {
    @Test
    void listsItemsAndPropertiesWithoutShowingASecret() {
        User other = admin().in(namespace + "-b");
        String diff = "env diff " + namespace + " " + namespace + "-b";
        admin().publish("same", "yaml", "a: 1\n");
        assertThat(roster(1, diff)).contains(namespace + "-b");
        other.publish("same", "yaml", "a: 1\n");
        assertThat(roster(0, diff + " --exit-code")).contains("No item differs");

        admin().publish("orders", "yaml", "pool: {size: 1}\nurl: here\nkept: 1\npin: '{secret}sesame'\nnew: [x, y]\n");
        other.publish("orders", "properties", "pool.size=2\nurl=there\nkept=1\npin={secret}other\n");
        other.ok("POST", "/configs/orders/environment-specific", "{'add': ['url']}");
        admin().publish("styled", "yaml", "a: 1 # why\n");
        other.publish("styled", "yaml", "a: 1\n");
        admin().publish("banner", "text", "one");
        other.publish("banner", "text", "two");
        other.publish("stock", "yaml", "a: 1\n");
        become(user("reader", "reader", false));

        assertThat(roster(3, diff + " --exit-code").replaceAll(" +", " ")).contains("orders pool.size 1 2",
                "orders url here there environment-specific", "orders pin {cipher}*** {cipher}*** secret",
                "orders new [0] x, [1] y (not set)",
                "only comments, layout or order differ", "the texts differ", "only in " + namespace + "-b")
                .doesNotContain("sesame", "kept", "same");
    }
}
