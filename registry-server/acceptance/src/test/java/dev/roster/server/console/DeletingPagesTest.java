package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeletingPagesTest extends ChangesTest {
    @BeforeEach
    void useAnItem() {
        publish("orders", "size: 1\n");
        call("PUT", "/config-reports/orders-1", "{\"items\":[{\"name\":\"orders\",\"fetchedVersion\":1}]}");
        signInAsAdmin();
    }

    @Test
    void theDeletePageShowsTheDependentsAndConfirms() {
        open("/configs/orders/delete");
        assertThat(shown("#dependents")).contains("orders-1");

        push("Delete item that 1 client reads", Map.of("confirmDeletion", "orders"));

        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);
    }

    @Test
    void anyFormThatWouldDeleteItAsksFirst() {
        call("POST", "/change-sets", "{\"title\":\"Tidy up\"}");
        send(json(here("/change-sets/1/drafts/orders").header("If-Match", "*"), "PUT",
                "{\"action\":\"delete\",\"baseVersion\":1}"));
        open("/changes/1");

        push("Publish 1 item");
        assertThat(shown("main")).contains("Confirm the deletion", "orders-1");
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(200);

        push("Delete and continue", Map.of("confirmDeletion", "orders"));
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);
    }
}
