/* Who notifies while the database comes and goes: one alert, one receiver. README.md lists the rules, properties and assumptions.
 * NODES, and the most CHANGES of the alert, OUTAGES, CRASHES and PARTITIONS, come from run.sh. WITHOUT names a rule to leave out. */
#define WAIT_FOR_SENDS 1
#define YIELD_TO_DATABASE 2
#define POLL_ON_RETURN 3
#define JOURNAL_FIRST 4
#define OVERLAP_IS_UNKNOWN 5
#define HAS(rule) (WITHOUT != rule)

#define UNKNOWN 2 /* besides 0, resolved, and 1, firing */
#define NOBODY 255
#define REACHES(peer) (peer != me && mode[peer] != down && isolated != me && isolated != peer)
#define HAS_DATABASE (isDatabaseUp && isolated != me)
#define HAS_NOTICED(node) (mode[node] == outage || mode[node] == down)
#define ALL_HAVE_NOTICED (HAS_NOTICED(0) && HAS_NOTICED(1) && HAS_NOTICED(NODES - 1)) /* for two or three nodes */

mtype = { normal, outage, returning, down };

/* What the receiver was last sent, and when that attempt began and ended. */
typedef Delivery { byte state, began, ended }

Delivery stored, journal[NODES];
mtype mode[NODES] = normal;
bool isSending[NODES], isDatabaseUp = true, isFiring, received;
byte claim = NOBODY, isolated = NOBODY, clock = 1, duplicates, changes, outages, crashes, partitions;

inline merge(into, from) {
    if
    :: from.began > into.ended || (!HAS(OVERLAP_IS_UNKNOWN) && from.began > into.began) -> into.state = from.state
    :: HAS(OVERLAP_IS_UNKNOWN) && from.began <= into.ended && into.began <= from.ended && into.state != from.state -> into.state = UNKNOWN
    :: else
    fi;
    into.began = (from.began > into.began -> from.began : into.began);
    into.ended = (from.ended > into.ended -> from.ended : into.ended)
}

inline record(outcome) {
    journal[me].state = outcome; journal[me].began = began; journal[me].ended = clock; clock++
}

/* A claim is released, or expires. Only a working database learns the outcome. */
inline finish() {
    if
    :: claim == me && HAS_DATABASE && mode[me] == normal -> merge(stored, journal[me]); claim = NOBODY
    :: claim == me && !(HAS_DATABASE && mode[me] == normal) -> claim = NOBODY; mode[me] = (mode[me] == down -> down : outage)
    :: else
    fi;
    isSending[me] = false; began = 0; content = 0
}

inline crashWhileSending() {
    crashes < CRASHES -> crashes++; mode[me] = down;
    if :: HAS(JOURNAL_FIRST) -> record(UNKNOWN) :: else fi;
    finish()
}

/* One request to each peer. Anything can happen between two of them. */
inline poll() {
    do
    :: d_step {
        peer < NODES ->
        if
        :: REACHES(peer) ->
            merge(journal[me], journal[peer]);
            mustWait = mustWait || (HAS(WAIT_FOR_SENDS) && isSending[peer]) ||
                       (HAS(YIELD_TO_DATABASE) && mode[me] == outage && mode[peer] != outage)
        :: else
        fi;
        peer++
    }
    :: atomic { peer == NODES -> peer = 0; break }
    od;
    skip /* a break cannot lead into a d_step */
}

proctype node(byte me)
{
    byte peer, began;
    bool content, mustWait;
end_idle:
    if
    :: d_step { mode[me] == normal && HAS_DATABASE && claim == NOBODY && stored.state != isFiring ->
                claim = me; isSending[me] = true; content = isFiring; began = clock }
       goto send
    :: d_step { mode[me] == normal && !HAS_DATABASE -> mode[me] = outage }
    :: d_step { mode[me] == outage && journal[me].state != isFiring -> isSending[me] = true }
       poll();
       atomic {
           if
           :: !mustWait && journal[me].state != isFiring -> content = isFiring; began = clock; goto send
           :: else -> isSending[me] = false; mustWait = false
           fi
       }
    :: d_step { mode[me] == outage && HAS_DATABASE -> mode[me] = returning }
       if :: HAS(POLL_ON_RETURN) -> poll() :: else fi;
       d_step {
           if
           :: !mustWait && HAS_DATABASE -> merge(stored, journal[me]); mode[me] = normal
           :: else -> mode[me] = outage; mustWait = false
           fi
       }
    :: d_step { mode[me] != down && crashes < CRASHES -> crashes++; mode[me] = down }
    :: d_step { mode[me] == down -> mode[me] = outage }
    fi;
    goto end_idle;
send:
    if
    :: atomic { crashWhileSending() }
    :: d_step {
           duplicates = duplicates + (received == content && partitions == 0 -> 1 : 0);
           received = content;
           assert(duplicates <= crashes)
       }
       if
       :: atomic { crashWhileSending() }
       :: d_step { record(content); finish() }
       :: d_step { mode[me] == outage && claim != me -> record(content); began = 0; content = 0 } /* it stays the sender */
          if
          :: d_step { journal[me].state != isFiring -> content = isFiring; began = clock } goto send
          :: isSending[me] = false
          fi
       fi
    fi;
    goto end_idle
}

init
{
    byte number;
    atomic { for (number : 0 .. NODES - 1) { run node(number) } }
    do
    :: d_step { changes < CHANGES -> changes++; isFiring = !isFiring }
    :: d_step { isDatabaseUp && outages < OUTAGES -> outages++; isDatabaseUp = false }
    :: d_step { !isDatabaseUp && ALL_HAVE_NOTICED -> isDatabaseUp = true }
    :: d_step { isolated == NOBODY && partitions < PARTITIONS -> partitions++; isolated = 0 }
    :: d_step { isolated != NOBODY -> isolated = NOBODY }
    :: isolated == NOBODY && isDatabaseUp -> break
    od;
    timeout; /* no node has anything left to do */
    assert(received == isFiring)
}
