package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.context.MessageSource;

/** Checks all texts for wrong plurals, and for phrases that have a usual term. */
class WordingTest {
    private static final String PLURALS = "agents|applications|approvals|attempts|backups|builds|bytes|callers|calls"
            + "|candidates|changes|characters|checks|clients|connections|days|differences|documents|drafts|entries"
            + "|errors|failures|files|findings|grants|groups|hosts|hours|instances|items|keys|leases|levels|lines|links"
            + "|locks|loggers|members|minutes|names|environments|parties|permits|problems|profiles|properties"
            + "|protocols|releases|requests|results|revisions|seconds|secrets|services|sessions|sets|steps|streams"
            + "|subscribers|times|tokens|users|values|versions|warnings|weeks|years|zones";

    /** A count of one, at most one adjective, and a plural. "Version 1 changes" is no count. */
    private static final Pattern ONE_AND_PLURAL = Pattern.compile("(?<!(?i:version|step|line|entry|revision) |[\\d.,])"
            + "\\b1 (?!(?:and|at|by|for|from|had|in|of|on|or|to|with|\\w+s|" + PLURALS.replaceAll("s\\b", "")
            + ") )(?:[a-z]+ )?(?:" + PLURALS + ")\\b|\\w\\(s\\)");

    private static final Pattern NAMESPACE = Pattern.compile("(?i)namespace|命名空间");

    /** What not to write, and what to write instead. */
    private static final Map<String, String> ENGLISH = Map.ofEntries(
            Map.entry("somebody|nobody|whoever|those who", "the user, client or caller that is meant"),
            Map.entry("refus(e|es|ed|al|als|ing)", "reject (input), deny (access)"),
            Map.entry("(is|are|was|were|not|goes) well|^well|unwell", "healthy"),
            Map.entry("(is|are|goes|go) away", "is unreachable, is down, stops"),
            Map.entry("(not|no) answers?|answered|answers", "respond, response"),
            Map.entry("tells|told|says", "report, log, return"),
            Map.entry("follows? (a|the|this) service|who offers", "subscribe to, watch, lookup"),
            Map.entry("(make|makes|made|end|ends) (a|the|this) (new )?token", "create, issue, expire, revoke"),
            Map.entry("takes? in|taken in|runs? with", "apply, uses"),
            Map.entry("(go|goes) back to version|member by member", "roll back, rolling upgrade"),
            Map.entry("held back|holding back", "self-preservation"), Map.entry("stand-in|stands? in", "failover"),
            Map.entry("for good", "permanently"), Map.entry("cures?", "fix"), Map.entry("ticks?|ticked", "select"),
            Map.entry("processor time", "CPU time"), Map.entry("and the like", "the name of the kind"));

    private final MessageSource texts = Texts.source();
    private final Properties english;

    WordingTest() throws IOException {
        english = MessagesTest.messages("");
    }

    @Test
    void countsOfOneHaveTheSingular() {
        assertThat(find(ONE_AND_PLURAL, 1)).as("use {0,choice,1#1 item|1<{0} items}").isEmpty();
    }

    @Test
    void textsUseTheUsualTerms() {
        assertThat(ENGLISH.entrySet()).allSatisfy(rule -> assertThat(
                find(Pattern.compile("\\b(?:" + rule.getKey() + ")\\b", Pattern.CASE_INSENSITIVE), 0, 1, 2))
                .as("write: " + rule.getValue()).isEmpty());
    }

    @Test
    void environmentsAreNotCalledNamespaces() throws IOException {
        for (Properties language : List.of(english, MessagesTest.messages("_zh"))) {
            assertThat(language.stringPropertyNames())
                    .filteredOn(key -> NAMESPACE.matcher(language.getProperty(key)).find())
                    .as("write: environment. Only Vault's own term stays").containsExactly("stores.vaultNamespace");
        }
    }

    @Test
    void rulesAreRoutingRules() {
        assertThat(find(Pattern.compile("(?i)\\brules?\\b"), 0, 1, 2))
                .as("flags have targeting, an environment has policies, a service has settings")
                .allMatch(text -> text.contains("routing") || text.contains("Routing"));
    }

    @Test
    void onlyRolloutsArePromoted() {
        Pattern rollout = Pattern.compile("(?i)canary|rollout|gray|^release\\.");
        assertThat(find(Pattern.compile("(?i)promot"), 0, 1, 2))
                .as("configuration is copied, a member is made a voter, a data center is made primary")
                .allMatch(rollout.asPredicate());
    }

    @Test
    void noneOfOneClientHasNoPluralVerb() {
        assertThat(english.stringPropertyNames())
                .map(key -> texts.getMessage(key, new Object[]{0, 1, 1, 1, 1, 1, 1, 1}, Locale.ENGLISH))
                .noneMatch(Pattern.compile("of 1 client (have|are)").asPredicate());
    }

    @Test
    void thePluralCheckFindsWhatItShould() {
        assertThat(List.of("1 drafts", "0 of 1 healthy instances", "3 item(s)")).allMatch(ONE_AND_PLURAL.asPredicate());
        assertThat(List.of("1 draft", "21 drafts", "Version 1 changes", "1 client calls"))
                .noneMatch(ONE_AND_PLURAL.asPredicate());
    }

    /** Returns the English texts that match when all their arguments have one of these values. */
    private List<String> find(Pattern pattern, int... values) {
        return english.stringPropertyNames().stream().sorted()
                .flatMap(key -> Arrays.stream(values).mapToObj(value -> format(key, value))
                        .filter(pattern.asPredicate()).limit(1).map(text -> key + ": " + text))
                .toList();
    }

    private String format(String key, int value) {
        return texts.getMessage(key, Collections.nCopies(10, value).toArray(), Locale.ENGLISH);
    }
}
