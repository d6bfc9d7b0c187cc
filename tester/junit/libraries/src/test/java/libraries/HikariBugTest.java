package libraries;

import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import javax.sql.DataSource;
import labkit.junit.SimulatedTest;

class HikariBugTest {

  @SimulatedTest(seeds = 1000)
  void anEmptyPoolGrowsForEveryWaitingThread() throws Exception {
    HikariConfig config = new HikariConfig();
    config.setDataSource(fake(DataSource.class));
    config.setMinimumIdle(0);
    config.setConnectionTimeout(10_000);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      Concurrently.Task borrow =
          () -> assertTimeout(Duration.ofSeconds(5), () -> pool.getConnection());
      Concurrently.run(borrow, borrow, borrow);
    }
  }

  /** A database whose connections are always valid. */
  private static <T> T fake(Class<T> type) {
    InvocationHandler handler =
        (_, method, _) -> {
          Class<?> result = method.getReturnType();
          if (result == boolean.class) {
            return method.getName().equals("isValid");
          }
          return result == Connection.class ? fake(result) : result == int.class ? 0 : null;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
