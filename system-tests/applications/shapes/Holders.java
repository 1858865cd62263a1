package shapes;

import dev.roster.spring.config.RefreshableProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The only beans that need the starter. */
@Configuration(proxyBeanMethods = false)
class Holders {

    @Bean
    ConsumerBeans.Current<ConsumerBeans.Quota> quotaHolder(RefreshableProperties<ConsumerBeans.Quota> quota) {
        return quota::get;
    }
}
