package shapes;

import dev.roster.spring.config.RefreshableProperties;
import java.util.List;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import shapes.ConsumerBeans.Current;

/** The classes of KotlinSettings.kt. A short run leaves them out, since they take long to compile. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({KotlinVars.class, KotlinLateinit.class, KotlinVals.class, KotlinMutableData.class,
        KotlinLazy.class, KotlinData.class})
class KotlinBeans {

    static List<Shape<?>> shapes() {
        return List.of(
                Shape.of("kotlin-var", KotlinVars.class).key("title", "a", "b").key("limit", "1", "2").faulty("x")
                        .key("names", "[a]", "[b, c]").key("code", "usd", "chf").live("title", KotlinVars::getTitle)
                        .live("limit", KotlinVars::getLimit).live("names", KotlinVars::getNames).live("code", KotlinVars::getCode),
                Shape.of("kotlin-lateinit", KotlinLateinit.class).key("url", "a", "b").live("url", KotlinLateinit::getUrl),
                Shape.of("kotlin-val", KotlinVals.class).key("note", "a", "b").key("hosts", "[a]", "[b, c]").key("limits.eu", "1", "2")
                        .key("limits.us", "3", "4").key("pool.size", "5", "6").faulty("x").live("hosts", KotlinVals::getHosts)
                        .live("limits", KotlinVals::getLimits).live("size", bean -> bean.getPool().getSize()),
                Shape.of("kotlin-mutable-data", KotlinMutableData.class).key("size", "2", "3").faulty("x").key("tags", "[a]", "[b, c]")
                        .kept("size", KotlinMutableData::getSize, "size").kept("tags", KotlinMutableData::getTags, "tags"),
                Shape.of("kotlin-lazy", KotlinLazy.class).key("regex", "a+", "b+").live("regex", KotlinLazy::getRegex)
                        .kept("pattern", KotlinLazy::getPattern, "regex"),
                new Shape<>("kotlin-data", context -> ConsumerBeans.current(context, "kotlinHolder", KotlinData.class))
                        .key("discount", "5", "10").faulty("x").key("currency", "USD", "CHF").faulty("francs")
                        .live("data", Current::get));
    }
}

@Configuration(proxyBeanMethods = false)
class KotlinHolders {

    @Bean
    Current<KotlinData> kotlinHolder(RefreshableProperties<KotlinData> data) {
        return data::get;
    }
}
