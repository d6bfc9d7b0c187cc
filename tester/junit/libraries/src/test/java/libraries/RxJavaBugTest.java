package libraries;

import io.reactivex.processors.BehaviorProcessor;
import labkit.junit.SimulatedTest;

class RxJavaBugTest {

  @SimulatedTest
  void subscribingDuringCompletionIsNotAnError() throws Exception {
    BehaviorProcessor<Integer> prices = BehaviorProcessor.create();
    Concurrently.run(() -> prices.test().assertNoErrors(), prices::onComplete);
  }
}
