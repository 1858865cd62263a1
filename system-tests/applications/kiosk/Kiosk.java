package kiosk;

import dev.openfeature.sdk.Client;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Misbehaves as its configuration, its flag or a test tells it to, while its health stays up. */
@SpringBootApplication
@RestController
public class Kiosk {
    private final Environment environment;
    private final Client flags;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile String faultOfCode = "none";

    Kiosk(Environment environment, Client flags) {
        this.environment = environment;
        this.flags = flags;
        if ("no-start".equals(environment.getProperty("kiosk.fault"))) {
            throw new IllegalStateException("The kiosk cannot open");
        }
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Kiosk.class, arguments);
    }

    @GetMapping("/buy")
    void buy(HttpServletResponse response) throws IOException, InterruptedException {
        requests.incrementAndGet();
        String fault = fault();
        switch (fault) {
            case "none" -> response.getWriter().write("bought");
            case "throw" -> throw new ArithmeticException("/ by zero");
            case "third" -> response.setStatus(ThreadLocalRandom.current().nextInt(3) == 0 ? 500 : 200);
            case "slow" -> Thread.sleep(500);
            case "hang" -> Thread.sleep(7000);
            case "cut" -> {
                response.getWriter().write("bou");
                response.flushBuffer();
                throw new IllegalStateException("The rest is missing");
            }
            default -> response.setStatus(Integer.parseInt(fault));
        }
    }

    @GetMapping("/fault")
    String fault() {
        return Stream.of(faultOfCode, environment.getProperty("kiosk.fault", "none"), flags.getStringValue("fault", "none"))
                .filter(one -> !one.equals("none")).findFirst().orElse("none");
    }

    @GetMapping("/requests")
    String requests() {
        return requests.toString();
    }

    @GetMapping("/break")
    void breakCode(@RequestParam String fault) {
        faultOfCode = fault;
    }
}
