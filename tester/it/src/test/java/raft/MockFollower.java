package raft;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A follower that grants every vote, and replies to AppendEntries only when the test says so. */
public final class MockFollower {

  /** A pending request. Its handler blocks until the test completes the reply. */
  record Request(AppendEntriesArgs args, CompletableFuture<AppendEntriesReply> reply) {

    void accept() {
      reply.complete(AppendEntriesReply.success(args.term()));
    }
  }

  final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();

  public RequestVoteReply requestVote(RequestVoteArgs args) {
    return new RequestVoteReply(args.term(), true);
  }

  public AppendEntriesReply appendEntries(AppendEntriesArgs args) {
    Request request = new Request(args, new CompletableFuture<>());
    requests.add(request);
    return request.reply.join();
  }
}
