package shop;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.core.ConsoleAppender;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import feign.RetryableException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Shows what the application really does, without looking at a library's properties. */
@RestController
record Observed(ApplicationContext context, Shop.Orders orders, Shop.Banner banner, Shop.Stock stock, Shop.Bank bank,
        HikariDataSource pool, JdbcTemplate jdbc, CircuitBreakerRegistry breakers, RetryRegistry retries,
        RateLimiterRegistry rateLimiters, TimeLimiterRegistry timeLimiters) {

    @GetMapping("/json")
    Map<String, String> json() {
        return Map.of("text", "x".repeat(5_000));
    }

    @GetMapping("/observed/{what}")
    String observe(@PathVariable String what, HttpServletRequest request) throws Exception {
        return String.valueOf(switch (what) {
            case "connections" -> borrowable() + " connections";
            case "exhausted" -> waitForConnection();
            case "minimum-idle" -> pool.getHikariConfigMXBean().getMinimumIdle();
            case "max-lifetime" -> pool.getHikariConfigMXBean().getMaxLifetime();
            case "database" -> jdbc.queryForObject("select database()", String.class);
            case "isolation" -> jdbc.execute((Connection connection) -> connection.getTransactionIsolation());
            case "rows" -> jdbc.queryForList("select * from system_range(1, 10)").size() + " rows";
            case "own-log" -> logger("shop.Observed").getEffectiveLevel();
            case "root-log" -> logger("other").getEffectiveLevel();
            case "sql-log" -> logger("org.springframework.jdbc.core").getEffectiveLevel();
            case "log-pattern" -> ((PatternLayoutEncoder) ((ConsoleAppender<?>) logger("ROOT").getAppender("CONSOLE"))
                    .getEncoder()).getPattern();
            case "threads" -> ((ThreadPoolExecutor) tomcat().getConnector().getProtocolHandler().getExecutor())
                    .getMaximumPoolSize();
            case "socket-timeout" -> tomcat().getConnector().getProperty("connectionTimeout");
            case "big-header" -> get(request, "/json", "Big", "x".repeat(12_000)).statusCode();
            case "gzip" -> get(request, "/json", "Accept-Encoding", "gzip").headers().firstValue("Content-Encoding")
                    .orElse("plain");
            case "session" -> request.getSession().getMaxInactiveInterval();
            case "indented" -> get(request, "/json", "Accept", "*/*").body().contains("\n");
            case "health" -> get(request, "/actuator/health", "Accept", "*/*").body().contains("components");
            case "team" -> get(request, "/actuator/info", "Accept", "*/*").body().contains("red") ? "red" : "blue";
            case "payment" -> pay();
            case "stock-path" -> stock.echo().split(" ")[0];
            case "stock-header" -> stock.echo().split(" ")[1];
            case "breaker" -> afterOneFailureOfFour();
            case "attempts" -> attempts() + " attempts";
            case "permits" -> rateLimiters.rateLimiter("bank").getMetrics().getAvailablePermissions();
            case "time-limit" -> withTimeLimit();
            case "poll" -> task(IntervalTask.class).getIntervalDuration();
            case "cleanup" -> task(CronTask.class).getExpression();
            case "schedulers" -> context.getBean(ThreadPoolTaskScheduler.class).getScheduledThreadPoolExecutor()
                    .getCorePoolSize();
            case "executors" -> context.getBean(ThreadPoolTaskExecutor.class).getThreadPoolExecutor().getCorePoolSize();
            case "banner" -> banner.text();
            case "checkout" -> context.containsBean("newCheckout");
            default -> orders.observe(what);
        });
    }

    private List<Connection> borrowAll() {
        List<Connection> borrowed = new ArrayList<>();
        HikariPool running = (HikariPool) pool.getHikariPoolMXBean();
        for (int failures = 0; failures < 3;) {
            try {
                borrowed.add(running.getConnection(500));
            } catch (SQLException e) {
                failures++;
            }
        }
        return borrowed;
    }

    private int borrowable() throws SQLException {
        jdbc.execute("select 1");
        List<Connection> borrowed = borrowAll();
        for (Connection connection : borrowed) {
            connection.close();
        }
        return borrowed.size();
    }

    private String waitForConnection() throws Exception {
        List<Connection> borrowed = borrowAll();
        CompletableFuture<String> outcome = CompletableFuture.supplyAsync(() -> {
            try {
                pool.getConnection().close();
                return "waits";
            } catch (SQLException e) {
                return "times out";
            }
        });
        outcome.copy().completeOnTimeout("", 3, TimeUnit.SECONDS).get();
        for (Connection connection : borrowed) {
            connection.close();
        }
        return outcome.get();
    }

    private static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }

    /** By reflection, since the classes on the way differ between the lines of Boot. */
    private Tomcat tomcat() throws ReflectiveOperationException {
        Object server = context.getClass().getMethod("getWebServer").invoke(context);
        return (Tomcat) server.getClass().getMethod("getTomcat").invoke(server);
    }

    private static HttpResponse<String> get(HttpServletRequest own, String path, String header, String value)
            throws Exception {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().send(HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + own.getLocalPort() + path)).header(header, value).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String pay() {
        try {
            return bank.pay();
        } catch (RetryableException e) {
            return "times out";
        }
    }

    private CircuitBreaker.State afterOneFailureOfFour() {
        CircuitBreaker breaker = breakers.circuitBreaker("bank");
        breaker.reset();
        breaker.onError(1, TimeUnit.MILLISECONDS, new IllegalStateException());
        for (int i = 0; i < 3; i++) {
            breaker.onSuccess(1, TimeUnit.MILLISECONDS);
        }
        return breaker.getState();
    }

    private int attempts() {
        AtomicInteger attempts = new AtomicInteger();
        try {
            retries.retry("bank").executeRunnable(() -> {
                throw new IllegalStateException("attempt " + attempts.incrementAndGet());
            });
        } catch (IllegalStateException e) {
            return attempts.get();
        }
        return 0;
    }

    private String withTimeLimit() throws Exception {
        try {
            return timeLimiters.timeLimiter("bank").executeFutureSupplier(
                    () -> new CompletableFuture<String>().completeOnTimeout("responds", 3, TimeUnit.SECONDS));
        } catch (TimeoutException e) {
            return "times out";
        }
    }

    private <T> T task(Class<T> type) {
        return context.getBeansOfType(ScheduledTaskHolder.class).values().stream()
                .flatMap(holder -> holder.getScheduledTasks().stream()).map(ScheduledTask::getTask)
                .filter(task -> type.isInstance(task) && task.toString().contains("Orders")).map(type::cast).findFirst()
                .orElseThrow();
    }
}
