package dev.roster.server.config.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.changeset.SealedDrafts;
import dev.roster.server.config.check.ItemReaders;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReferenceWritesTest extends ReferenceFixture {

    @Test
    void versionsHoldTheReferenceAndOnlyThePlainFormHasTheValue() {
        publish(LOGIN);

        assertThat(delivered()).isEqualTo(login(1));
        assertThat(shown(ORDERS, SecretForm.CIPHER).content()).isEqualTo(LOGIN);
        assertThat(shown(ORDERS, SecretForm.MASKED).content()).isEqualTo("user={cipher}***\npassword={cipher}***\n");
        assertThat(remote.reads).containsExactly("orders/db");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            YAML       | a: '{vault}orders/odd#v' # {vault}x#y  | a: "<\\"&\\n" # {vault}x#y
            JSON       | {"a": "{vault}:/orders//odd/#v"}       | {"a": "<\\"&\\n"}
            TOML       | a = "{vault}orders/odd#v"              | a = "<\\"&\\n"
            PROPERTIES | a={vault}orders/odd#v                  | a=<"&\\n
            PROPERTIES | a=${vault}orders/odd#v                 | a=${vault}orders/odd#v
            XML        | <a>{vault}orders/odd#x{/vault}</a>     | <a>&lt;&amp;</a>
            TEXT       | pass {vault}orders/odd#x{/vault};      | pass <&;
            JSON       | {"a": "{vault}orders/odd#t", "b": "{secret}{vault}orders/odd#t"} | {"a": "{cipher}rs1.x", "b": "{vault}orders/odd#t"}
            """)
    void valuesAreQuotedForTheirFormat(DocumentFormat format, String written, String expected) {
        remote.secrets.put("orders/odd", Map.of("v", "<\"&\n", "x", "<&", "t", "{cipher}rs1.x"));
        publish(ADMIN, ORDERS, format, written);

        assertThat(delivered()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"{vault}billing/db#password, may not refer", "{vault}billing/none#password, may not refer",
            "{vault}ordersx/db#password, may not refer",
            "{vault}orders/../billing/db#password, malformed", "{vault}orders/%2e%2e/billing/db#password, malformed",
            "{vault}orders/db?version=1#password, malformed", "jdbc:x?p={vault}orders/db#password, malformed",
            "{vault}orders/db, names no field",
            "{not-secret}{vault}billing/db#password, may not refer",
            "{vault-db}orders/db#password, no secret store vault-db"})
    void aWrongReferenceIsRejectedWithItsLineBeforeTheStoreIsAsked(String value, String problem) {
        remote.secrets.put("billing/db", Map.of("password", "theirs"));

        assertThatThrownBy(() -> publish("a={vault}orders/db#username\nb=" + value)).hasMessageContainingAll("line 2",
                problem);
        assertThat(remote.reads).isEmpty();
    }

    @Test
    void aCheckReportsAMissingFieldAndWritesNothing() {
        long revision = local.revision();
        ConfigChecks.Result result = new ConfigChecks(local.store, vault).check(ADMIN, ORDERS,
                new Publication(DocumentFormat.PROPERTIES, LOGIN + "b={vault}orders/db#pasword", null),
                new ItemReaders(List.of(), false, () -> false, _ -> Optional.empty()));

        assertThat(result.publishable()).isFalse();
        assertThat(result.findings().getFirst().line()).isEqualTo(3);
        assertThat(result.findings().getFirst().problem()).contains("no field pasword");
        assertThat(local.revision()).isEqualTo(revision);
    }

    @Test
    void anOutageStopsOnlyNewReferences() {
        publish(LOGIN);
        remote.failure = _ -> Cause.SEALED;
        publish(LOGIN + "a=1");
        publish("a=2");
        poll();
        releases.rollBack(ADMIN, ORDERS, 3L, 1, null);

        assertThat(delivered()).isEqualTo(login(1));
        assertThatThrownBy(() -> publish(LOGIN + "b={vault}orders/new#key")).isInstanceOfSatisfying(
                MisplacedSecretException.class,
                e -> assertThat(e.isTemporary()).isTrue());
    }

    @Test
    void aNewFieldRefreshesTheOthersOfItsSecret() {
        publish("password={vault}orders/db#password");
        rotate(2);
        publish(LOGIN);

        assertThat(delivered()).isEqualTo(login(2));
    }

    @Test
    void aDeliveredTextThatComesBackKeepsItsReferences() {
        publish(LOGIN);

        assertThat(publish(WITH_SECRETS, ORDERS, DocumentFormat.PROPERTIES, login(1) + "copy=password-1").content())
                .isEqualTo(LOGIN + "copy={vault}orders/db#password");
        assertThatThrownBy(() -> publish(login(1))).as("a right guess")
                .hasMessageContaining("in place of the reference");
        rotate(2);
        poll();
        assertThatThrownBy(() -> publish(WITH_SECRETS, ORDERS, DocumentFormat.PROPERTIES, login(1)))
                .hasMessageContaining("in place of the reference");
        assertThat(publish("user={not-secret}app").content()).isEqualTo("user=app");
    }

    @Test
    void thePasswordBeforeARotationIsRecognizedAtOtherProperties() {
        publish(LOGIN);
        rotate(2);
        poll();
        poll();

        assertThatThrownBy(() -> publish(WITH_SECRETS, ORDERS, DocumentFormat.PROPERTIES, "renamed=password-1"))
                .hasMessageContaining("in place of the reference {vault}orders/db#password");
        assertThat(publish(WITH_SECRETS, ORDERS, DocumentFormat.PROPERTIES, LOGIN + "url=x?p=password-1").content())
                .startsWith(LOGIN + "url={cipher}rs1.");
    }

    @Test
    void plainTextThatComesBackKeepsItsReferences() {
        String text = "login {vault}orders/db#username{/vault}:{vault}orders/db#password{/vault};\n";
        publish(ADMIN, ORDERS, DocumentFormat.TEXT, text);

        assertThat(publish(WITH_SECRETS, ORDERS, DocumentFormat.TEXT, delivered() + "more").content())
                .isEqualTo(text + "more");
        assertThatThrownBy(() -> publish(WITH_SECRETS, ORDERS, DocumentFormat.TEXT, "login u1:older;\n"))
                .hasMessageContaining("in place of the reference");
    }

    @Test
    void aReferenceCanReplaceASecret() {
        publish("user=u0\npassword={secret}password-0");

        assertThat(publish(LOGIN).content()).isEqualTo(LOGIN);
    }

    @Test
    void repeatedReferencesCannotInflateADocument() {
        remote.secrets.put("orders/big", Map.of("v", "x".repeat(100_000)));
        publish("a={vault}orders/big#v");

        assertThatThrownBy(() -> publish("a={vault}orders/big#v\nb={vault}orders/big#v\nc={vault}orders/big#v"))
                .hasMessageContaining("too large");
    }

    @Test
    void aStoredReferenceWithoutAStoreIsTextUntilOneIsBound() {
        Outcome.await(local.store.commit(Txn.when(List.of(), new DeleteKeys(ReferenceReader.storeKey(HERE, "vault")))));
        assertThatThrownBy(() -> publish(LOGIN)).hasMessageContaining("has no secret store vault");
        publishEarlier(ORDERS, LOGIN + "size=1");
        publish(LOGIN);
        publishEarlier(item("orders-api"), LOGIN + "a={vault}billing/db#key");
        publishEarlier(item("billing"), LOGIN);
        poll();
        assertThat(shown(ORDERS, SecretForm.MASKED).content()).isEqualTo(delivered()).isEqualTo(LOGIN);

        bind();
        poll();
        assertThat(delivered()).isEqualTo(login(1));
        assertThat(shown(item("billing"), SecretForm.PLAIN).content()).isEqualTo(LOGIN);
        assertThat(shown(item("orders-api"), SecretForm.PLAIN).content())
                .isEqualTo(login(1) + "a={vault}billing/db#key");
        assertThat(causes()).containsOnly(Cause.NOT_ALLOWED);
    }

    @Test
    void aStoreIsRemovedWithItsValuesOnceItIsUnused() {
        publish(LOGIN);
        assertThatThrownBy(() -> stores.remove(ADMIN, HERE, "vault")).hasMessageContainingAll("in use", "orders");

        publish("a=1");
        stores.remove(ADMIN, HERE, "vault");
        assertThat(local.store.view().count(ReferenceValues.ALL)).isZero();
        assertThatThrownBy(() -> releases.rollBack(ADMIN, ORDERS, 2L, 1, null))
                .hasMessageContaining("has no secret store vault");
        bind();
        releases.rollBack(ADMIN, ORDERS, 2L, 1, null);
        assertThat(delivered()).isEqualTo(login(1));
    }

    @Test
    void storedTextThatLooksLikeAnOwnReferenceStaysText() {
        String text = "link={roster}players/all#top\n";
        publishEarlier(ORDERS, text);
        publish(LOGIN + text);
        rotate(2);
        poll();

        assertThat(delivered()).isEqualTo(login(2) + text);
        assertThat(shown(ORDERS, SecretForm.MASKED).content()).endsWith(text);
        publish("size=1");
        releases.rollBack(ADMIN, ORDERS, 3L, 1, null);
        assertThat(delivered()).isEqualTo(text);
    }

    @Test
    void theLeaderEncryptsThePastOfWhatEarlierReleasesHaveMarked() {
        publishEarlier(ORDERS, "pin=first-plain-pin");
        publishEarlier(ORDERS, "pin={secret}second-pin");
        publishEarlier(ORDERS, "size=1");

        PastSecrets past = new PastSecrets(local.store, vault, new SealedDrafts());
        past.round();
        past.round();

        Release first = releases.getVersion(ADMIN, ORDERS, 1);
        assertThat(first.masked()).isEqualTo("pin={cipher}***");
        assertThat(new ConfigSecrets(vault).show(first, SecretForm.PLAIN).content()).isEqualTo("pin=first-plain-pin");
    }

    @Test
    void otherValuesMayContainTheUserNameButNotThePassword() {
        remote.secrets.put("orders/db", Map.of("username", "orders_app", "password", "password-1"));
        publish(LOGIN);

        assertThat(publish(WITH_SECRETS, ORDERS, DocumentFormat.PROPERTIES, LOGIN + "db=orders_app\nurl=x?p=password-1")
                .content())
                .startsWith(LOGIN + "db=orders_app\nurl={cipher}rs1.");
    }

    @Test
    void anUnquotedReferenceInYamlGetsAHint() {
        assertThatThrownBy(() -> publish(ADMIN, ORDERS, DocumentFormat.YAML, "a: {vault}orders/db#password"))
                .isInstanceOfSatisfying(InvalidDocumentException.class,
                        e -> assertThat(e.flaw().problem()).contains("without quotes"));
    }

    @ParameterizedTest
    @CsvSource({"{hashicorp}orders/db#password, 1", "{vault}orders/db#password, 0",
            "{secret}pa#ss, 0", "{host}/help#top, 0", "${base}help#top, 0"})
    void anUnknownStoreGetsAWarning(String value, int warnings) {
        assertThat(new ConfigChecks(local.store, vault)
                .check(ADMIN, ORDERS, new Publication(DocumentFormat.PROPERTIES, "p=" + value, null),
                        new ItemReaders(List.of(), false, () -> false, _ -> Optional.empty()))
                .hints()).hasSize(warnings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{secret}abc", "{cipher}abc", "${other}"})
    void aValueThatLooksHarmlessGetsItsReferenceBack(String value) {
        remote.secrets.put("orders/odd", Map.of("v", value));
        publish(ADMIN, ORDERS, DocumentFormat.YAML, "p: '{vault}orders/odd#v'\n");

        publish(WITH_SECRETS, ORDERS, DocumentFormat.YAML, delivered() + "a: 1");

        assertThat(shown(ORDERS, SecretForm.CIPHER).content()).contains("{vault}orders/odd#v");
    }
}
