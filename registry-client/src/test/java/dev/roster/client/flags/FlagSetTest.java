package dev.roster.client.flags;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagSetTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1000));
    private static final String CONTEXT = """
            {'targetingKey':'42','email':'a@example.com','age':30,'id':9007199254740993,'roles':['a','b'],'org':{'plan':'pro'}}""";

    @Test
    void boundsTheMetadataThatAllFlagsInherit() {
        String flags = IntStream.range(0, 1000).mapToObj("'f%d':{'state':'ENABLED','variants':{'on':true}}"::formatted)
                .collect(Collectors.joining(","));
        String set = "{'metadata':{'a':'%1$s','b':'%1$s','c':'%1$s'},'flags':{%2$s}}".formatted("x".repeat(400), flags);

        assertThat(FlagSetReader.read(set.replace('\'', '"')).problems()).singleElement().asString()
                .contains("once for each flag");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'var':'org.plan'} | 'pro'
            {'var':'roles.1'} | 'b'
            {'var':['org.x.y',7]} | 7
            {'cat':[{'var':'$flagd.flagKey'},{'var':'$flagd.timestamp'},{'/':[4,2]}]} | 'f10002'
            {'==':[{'var':'age'},'30']} | true
            {'===':[{'var':'age'},'30']} | false
            {'==':[{'var':'id'},9007199254740992]} | false
            {'==':[{'var':'absent'},0]} | false
            {'<':[{'var':'absent'},18]} | false
            {'<':[18,{'var':'age'},30]} | false
            {'<=':[18,{'var':'age'},30]} | true
            {'>':['2030-02-01','2030-01-31']} | true
            {'in':[{'var':'age'},[30.0]]} | true
            {'in':[{'var':'absent'},'text']} | false
            {'in':['b',{'var':'roles'}]} | true
            {'ends_with':[{'var':'age'},'0']} | null
            {'or':[0,'',[],'x']} | 'x'
            {'and':[1,0,2]} | 0
            {'if':[false,1,false,2]} | null
            {'if':['a']} | 'a'
            {'substr':[{'var':'email'},2,-4]} | 'example'
            {'missing_some':[2,['age','x']]} | ['x']
            {'all':[[],true]} | false
            {'filter':[{'merge':[1,[2,3]]},{'%':[{'var':''},2]}]} | [1,3]
            {'reduce':[[1,2],{'+':[{'var':'current'},{'var':'accumulator'}]},{'-':4}]} | -1.0
            {'sem_ver':['v1.10','>','1.9.9+build']} | true
            {'sem_ver':['1.0.0-rc.10','>','1.0.0-rc.9']} | true
            {'sem_ver':['1.0.0-rc','<','1.0.0']} | true
            {'sem_ver':['1.3.0','~','1.2.0']} | false
            {'sem_ver':[{'var':'email'},'!=','1.0.0']} | null
            {'fractional':[{'var':'absent'},['a',1]]} | null
            {'fractional':[['a',{'-':5}],['b']]} | 'b'
            """)
    void evaluatesOperators(String rule, String expected) {
        Rule compiled = new RuleCompiler(Map.of(), new ArrayList<>()).compile("", json(rule), Set.of());

        assertThat(
                compiled.apply(new Evaluation("f", FlagJson.fields(json(CONTEXT))::get, CLOCK, Evaluation.MAX_STEPS)))
                .isEqualTo(json(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            state | 'on' | state
            defaultVarient | 'on' | defaultVarient
            defaultVariant | 'maybe' | defaultVariant
            variants | {'on':true,'off':'false'} | variants.off
            metadata | {'expires':'soon'} | metadata.expires
            targeting | {'if':[true,'onn']} | targeting.if[1]
            targeting | {'if':[{'like':[1,2]},'on']} | targeting.if[0].like
            targeting | {'if':[{'==':[1]},'on']} | targeting.if[0].==
            targeting | {'==':[1,1]} | targeting.==
            targeting | {'$ref':'staff'} | targeting.$ref
            targeting | {'fractional':[['on',0.5],['off',99.5]]} | targeting.fractional[0][1]
            targeting | {'fractional':[['on',0]]} | targeting.fractional
            targeting | {'if':[{'sem_ver':[{'var':'v'},'=>','1.0.0']},'on']} | targeting.if[0].sem_ver[1]
            """)
    void namesThePlaceOfAnError(String field, String value, String place) {
        assertThat(FlagSet.parse(with(field, value)).problems().get(0).path()).isEqualTo("flags.f." + place);
    }

    @Test
    void anUnknownOperatorFailsOnlyItsFlagAndNotTheKillSwitch() {
        String text = with("targeting", "{'newer':[]}");

        assertThat(evaluate(text, "f").errorCode()).isEqualTo("PARSE_ERROR");
        assertThat(evaluate(text, "other").value()).isEqualTo(1.0);
        assertThat(evaluate(set(text, "DISABLED", "flags", "f", "state"), "f"))
                .isEqualTo(FlagResult.of(null, null, "DISABLED"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cat", "merge"})
    void stopsARuleThatGrowsExponentially(String operator) {
        String rule = "{'reduce':[%s,{'%s':[{'var':'accumulator'},{'var':'accumulator'}]},'x']}"
                .formatted(Collections.nCopies(64, 0), operator);

        assertThat(evaluate(with("targeting", rule), "f").errorMessage()).contains("steps");
    }

    @Test
    void warnsOfANumberAsTheKeyOfASplitUnlessItIsMadeAString() {
        Flag plain = FlagSet.parse(with("targeting", "{'fractional':[{'var':'t'},['on',1],['off',1]]}")).flags()
                .get("f");
        Flag cat = FlagSet.parse(with("targeting", "{'fractional':[{'cat':[{'var':'t'}]},['on',1],['off',1]]}")).flags()
                .get("f");

        assertThat(plain.evaluate(name -> 7, CLOCK)).returns("off", FlagResult::variant)
                .returns(null, FlagResult::errorCode)
                .extracting(FlagResult::errorMessage).asString().contains("is a number");
        for (int tenant : IntStream.range(0, 100).toArray()) {
            assertThat(cat.evaluate(name -> tenant, CLOCK)).isEqualTo(plain.evaluate(name -> "" + tenant, CLOCK));
        }
    }

    @Test
    void raisingAPercentageOnlyAddsUsers() {
        assertThat(Fractional.murmur3("hello".getBytes(StandardCharsets.UTF_8))).isEqualTo(0x248bfa47);
        assertThat(usersAt(5)).hasSizeBetween(440, 560);
        assertThat(usersAt(25)).hasSizeBetween(2380, 2620).containsAll(usersAt(5));
    }

    @Test
    void aChangedSharedRuleChangesTheFingerprint() {
        String text = with("targeting", "{'if':[{'$ref':'adult'},'on']}");

        assertThat(Stream.of(18, 21)
                .map(age -> set(text, json("{'adult':{'>':[{'var':'age'}," + age + "]}}"), "$evaluators"))
                .map(set -> FlagSet.parse(set).flags().get("f").fingerprint())).doesNotHaveDuplicates();
    }

    private static List<Integer> usersAt(int percent) {
        Flag flag = FlagSet
                .parse(with("targeting", "{'fractional':[['on',%d],['off',%d]]}".formatted(percent, 100 - percent)))
                .flags().get("f");
        return IntStream.range(0, 10_000)
                .filter(user -> "on".equals(flag.evaluate(name -> "u" + user, CLOCK).variant()))
                .boxed().toList();
    }

    private static FlagResult evaluate(String set, String key) {
        return FlagSet.parse(set).flags().get(key).evaluate(name -> null, CLOCK);
    }

    private static String with(String field, String value) {
        return set("""
                {"flags": {"f": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off"},
                  "other": {"state": "ENABLED", "variants": {"all": 1, "half": 0.5}, "defaultVariant": "all"}}}""",
                json(value), "flags", "f", field);
    }

    private static String set(String text, Object value, String... path) {
        Object root = FlagJson.read(text);
        Map<String, Object> parent = FlagJson.fields(root);
        for (int i = 0; i < path.length - 1; i++) {
            parent = FlagJson.fields(parent.get(path[i]));
        }
        parent.put(path[path.length - 1], value);
        return FlagJson.compact(root);
    }

    private static Object json(String text) {
        return FlagJson.read(text.replace('\'', '"'));
    }
}
