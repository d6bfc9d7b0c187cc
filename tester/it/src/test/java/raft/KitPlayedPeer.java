package raft;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A follower that the test plays: it votes for all, and answers entries when the test likes. */
public final class KitPlayedPeer {

  /** A request, and the way to answer it. Without an answer it hangs. */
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
