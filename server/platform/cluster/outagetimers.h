#pragma once

#include "base/clock.h"

// The times on which alerting's failover and outage mode depend. Where one must be longer than another, it is derived from that one.

namespace mdash::timers {

// The leases of alert shards:
constexpr Millis shardPoll{2'000}, shardRenewal{5'000};
constexpr Millis shardLease = 3 * shardRenewal;
constexpr Millis latestShardRenewal = shardRenewal + shardPoll;
constexpr Millis shardTakeover = 2 * shardPoll; // from the end of a lease
constexpr Millis stateRecovery = 2 * shardLease; // how long notifications wait at most for the states of an outage

// The database:
constexpr Millis slowRoundTrip{500}; // from here on, the statements of one attempt take most of its lease
constexpr Millis reconnection = 2 * shardPoll; // in which all threads of a node have tried a database that is back
constexpr Millis stableDatabase = reconnection + Millis(1'000); // one that works for less does not end an outage
constexpr Millis copyInterval{5'000};
constexpr Millis maxCopyLag = 6 * copyInterval; // a copy that is older than a peer's by more neither notifies nor serves
constexpr Millis smallestClockJump{5'000}; // less can be the error of a slow heartbeat
constexpr Millis databaseAlertDelay{60'000};
constexpr Millis restoreQuiet{60'000}, restoreQuietWithoutRules{600'000}; // see RestoreWatch

// The peers:
constexpr Millis outageRound{1'000}, peerTimeout{1'500};
constexpr Millis sendPermit = 2 * (outageRound + peerTimeout); // from the beginning of a poll
constexpr Millis peerMemory = sendPermit + outageRound; // so that a sender that was frozen has stopped before another begins
constexpr Millis pollsAhead = 3 * outageRound; // of outage mode, so that one lost response does not start it
constexpr Millis stuckRound = 4 * sendPermit; // as on a disk that hangs; the peers no longer wait for the node then
constexpr Millis greetingInterval = 10 * outageRound;

// After these, notifications go on at the risk of duplicates:
constexpr Millis maxFinishingTime{30'000}; // for the attempts in progress
constexpr Millis maxPeerWait = stateRecovery + maxFinishingTime;
constexpr Millis maxWriteBackTime = 5 * maxPeerWait;

} // namespace mdash::timers
