package dev.roster.samples.demo;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Sends this instance about ten orders a second, and logs when the number of failures changes. */
@Component
@ConditionalOnProperty(name = "spring.application.name", havingValue = "orders")
class Traffic {
    private static final Logger log = LoggerFactory.getLogger(Traffic.class);
    private static final int CUSTOMERS = 20;

    private final RestClient client = RestClient.create();
    private final Environment environment;
    private final DiscoveryClient discovery;
    private boolean started;
    private int customer;
    private int failed;
    private int logged = -1;

    Traffic(Environment environment, DiscoveryClient discovery) {
        this.environment = environment;
        this.discovery = discovery;
    }

    @Scheduled(fixedDelay = 100)
    synchronized void order() {
        // The demo must not begin with errors just because inventory starts later.
        started = started || !discovery.getInstances("inventory").isEmpty();
        if (!started) {
            return;
        }
        try {
            client.get().uri("http://127.0.0.1:{port}/order?customer={customer}",
                    environment.getRequiredProperty("local.server.port"), customer).retrieve().toBodilessEntity();
        } catch (RestClientException e) {
            failed++;
        }
        customer = (customer + 1) % CUSTOMERS;
        if (customer == 0) {
            if (failed != logged) {
                log.info("{} of the last {} orders failed", failed, CUSTOMERS);
            }
            logged = failed;
            failed = 0;
        }
    }
}
