package ledger;

import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Writes transactions without a pause and without retries, on more threads than its pool has connections. */
@SpringBootApplication
@RestController
public class Ledger implements ApplicationRunner {

    private final LongAdder succeeded = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final List<Thread> writers = Stream.generate(() -> new Thread(this::write)).limit(8).toList();
    private final HikariDataSource pool;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private volatile boolean finished;

    Ledger(HikariDataSource pool, JdbcTemplate jdbc, TransactionTemplate transactions) {
        this.pool = pool;
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Ledger.class, arguments);
    }

    @Override
    public void run(ApplicationArguments arguments) {
        writers.forEach(Thread::start);
    }

    private void write() {
        while (!finished) {
            try {
                transactions.executeWithoutResult(transaction -> {
                    jdbc.update("insert into entries default values");
                    jdbc.execute("select pg_sleep(0.01)");
                });
                succeeded.increment();
            } catch (RuntimeException e) {
                failed.increment();
                e.printStackTrace();
            }
        }
    }

    @GetMapping("/maximum")
    String maximum() {
        return String.valueOf(pool.getMaximumPoolSize());
    }

    @GetMapping("/password")
    String password() {
        return pool.getPassword();
    }

    @GetMapping("/succeeded")
    long succeeded() {
        return succeeded.sum();
    }

    @GetMapping("/finish")
    String finish() throws InterruptedException {
        finished = true;
        for (Thread writer : writers) {
            writer.join();
        }
        return succeeded + " succeeded, " + failed + " failed";
    }
}
