package com.example.shop.orders;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.dubbo.config.ReferenceConfig;
import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;
import org.apache.dubbo.rpc.cluster.ClusterInvoker;

/**
 * A provider ({@code provider NAME}) or a consumer ({@code consumer}), configured by Dubbo's system properties. It ends when its
 * standard input does.
 */
public final class DubboApplication {

    private static final String VERSION = "2.0.0";
    private static final int CALLS = 6;

    public static void main(String[] arguments) {
        try {
            if (arguments[0].equals("provider")) {
                provide(arguments[1]);
            } else {
                consume();
            }
            System.in.readAllBytes();
        } catch (Throwable e) {
            e.printStackTrace();
        }
        // Dubbo's threads would keep the process alive.
        Runtime.getRuntime().halt(1);
    }

    private static void provide(String name) {
        var service = new ServiceConfig<OrderQueryFacadeService>();
        service.setInterface(OrderQueryFacadeService.class);
        service.setVersion(VERSION);
        service.setRef(() -> name);
        // The shortest warm-up, or a new provider would get few of the calls for ten minutes.
        service.setWarmup(1);
        DubboBootstrap.getInstance().service(service).start();
    }

    private static void consume() {
        var reference = new ReferenceConfig<OrderQueryFacadeService>();
        reference.setInterface(OrderQueryFacadeService.class);
        reference.setVersion(VERSION);
        reference.setLoadbalance("roundrobin");
        reference.setCheck(false);
        DubboBootstrap.getInstance().reference(reference).start();
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(() -> report(reference), 0, 1,
                TimeUnit.SECONDS);
    }

    /** Dubbo skips a dead provider by itself, so only the number of addresses shows that the registry has removed it. */
    private static void report(ReferenceConfig<OrderQueryFacadeService> reference) {
        try {
            Set<String> providers = new TreeSet<>();
            for (int i = 0; i < CALLS; i++) {
                providers.add(reference.get().providerName());
            }
            int addresses = ((ClusterInvoker<?>) reference.getInvoker()).getDirectory().getAllInvokers().size();
            System.out.println("report: " + addresses + " addresses, responses of " + providers);
        } catch (RuntimeException e) {
            System.out.println("report: " + e);
        }
    }
}
