package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import labkit.cluster.environment.ProcessControl;
import labkit.cluster.internal.RealTimeInstance;
import labkit.cluster.internal.ServerInstance.StopMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import raft.Persister;

/** The audit runs MIT's tests in separate processes, where the kit checks the deadline itself. */
class ShutdownLimitTest {

  @ParameterizedTest
  @CsvSource({"TestShutdown4A, 11", "TestContractKill4A, 5"})
  void submitsGetTheTestsOwnDeadline(String test, int seconds) throws Throwable {
    List<Object> limits = new ArrayList<>();
    Object process =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ProcessControl.class},
            (_, method, arguments) -> {
              if (method.getName().equals("awaitSubmits")) {
                limits.add(arguments[0]);
              }
              return 0;
            });

    TestRun.execute(
        test,
        RunSettings.withSeed(1),
        () -> {
          RealTimeInstance server =
              new RealTimeInstance("S0", 0, TestRun.current(), new Persister(), List.of());
          server.setProcessControl((ProcessControl) process);
          Persister _ = server.detach(StopMode.SHUT_DOWN);
        });

    assertThat(limits).containsExactly(Duration.ofSeconds(seconds));
  }
}
