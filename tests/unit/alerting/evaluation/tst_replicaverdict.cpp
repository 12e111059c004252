#include "features/alerting/evaluation/replicaoutcome.h"
#include "features/alerting/evaluation/replicaverdict.h"

#include <QTest>

using namespace mdash;

namespace {

/// An alert of a rule on replicas. An evaluation has a letter for each server: True, False, Absent, Unknown, Down, or - if it is removed.
struct JoinedAlert
{
    AlertInstance alert;
    qint64 missingEvaluations = 1;

    Truth evaluate(std::string_view letters)
    {
        using enum AlertOutcome::Verdict;
        std::vector<AlertOutcome::Server> servers;
        std::vector<AlertOutcome::Verdict> verdicts;
        for (quint32 id = 0; const char letter : letters) {
            ++id;
            if (letter == '-')
                continue;
            servers.push_back({{.id = ServerId{id}, .isDown = letter == 'D'}, letter != 'D' && letter != 'U'});
            verdicts.push_back(letter == 'T' ? True : letter == 'F' ? False : Absent);
        }
        const ReplicaEvidence evidence{servers, verdicts, missingEvaluations};
        const Truth truth = joinVerdicts(alert, evidence);
        updateWitnesses(alert, evidence);
        return truth;
    }
};

} // namespace

class tst_ReplicaVerdict : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anAlert_hasTheValueOfTheTable_data()
    {
        QTest::addColumn<bool>("isFiring");
        QTest::addColumn<QString>("evaluations");
        QTest::addColumn<QString>("expected");
        QTest::newRow("any true wins") << true << "TF FT UT DT AT" << "TTTTT";
        QTest::newRow("all say false") << true << "TT FF" << "TF";
        QTest::newRow("unknown ends no alert") << true << "TF UF FU UU FF" << "TUUUF";
        QTest::newRow("unknown holds a pending alert that this server saw") << false << "TF UF" << "TU";
        QTest::newRow("but not one that it found false") << false << "TF FU" << "TF";
        QTest::newRow("a server that is down is left out") << true << "TT DF" << "TF";
        QTest::newRow("unless it is the only witness") << true << "TF DF DA FF" << "TUUF";
        QTest::newRow("until another one has seen the alert") << true << "TF DT DF" << "TTF";
        QTest::newRow("a witness that lags can end it") << true << "TT TF TF DF" << "TTTF";
        QTest::newRow("but not one that has lost its data") << true << "TT TF TF TF DF" << "TTTTU";
        QTest::newRow("an only witness that is removed ends it") << true << "TF DF -F" << "TUF";
        QTest::newRow("a missing series is false after two evaluations") << true << "TA AA AA" << "TUF";
    }

    void anAlert_hasTheValueOfTheTable()
    {
        QFETCH(bool, isFiring);
        QFETCH(QString, evaluations);
        QFETCH(QString, expected);
        JoinedAlert joined{.alert = {}, .missingEvaluations = 2};
        joined.alert.state = isFiring ? AlertState::Alerting : AlertState::Pending;
        QString values;
        for (const QString &letters : evaluations.split(u' '))
            values += QLatin1Char("FUT"[std::to_underlying(joined.evaluate(letters.toStdString()))]);
        QCOMPARE(values, expected);
    }

    void anAlertOnTwoSources_waitsForTheOnlyWitnessOfEither()
    {
        using enum AlertOutcome::Verdict;
        const AlertInstance alert{.state = AlertState::Alerting, .witnesses = {{1}, {3}}};
        const std::vector<AlertOutcome::Server> servers{{{ServerId{1}, DataSourceId{1}, 0, true}, false},
                                                        {{ServerId{2}, DataSourceId{1}}, true},
                                                        {{ServerId{3}, DataSourceId{2}}, true}};
        const std::vector verdicts{Absent, False, False};
        QCOMPARE(joinVerdicts(alert, {servers, verdicts}), Truth::Unknown);
    }

    void anAlertThatAFailureKeeps_wasSeenByTheFirstServer_butNotOneThatItHasRaised()
    {
        JoinedAlert kept{{.state = AlertState::Alerting, .reason = "Error", .value = "[ var='A' labels={} value=1 ]"}};
        JoinedAlert raised{{.state = AlertState::Alerting, .reason = "Error"}};
        QCOMPARE(kept.evaluate("DF"), Truth::Unknown);
        QCOMPARE(raised.evaluate("DF"), Truth::False);
    }

    void aLateResult_countsOnlyIfTheServerHasNoNewerOne()
    {
        for (const qint64 lateAt : {10'000, 30'000}) {
            ReplicaMemory memory;
            QVERIFY(memory.follow({.tick = fromEpochMillis(20'000), .servers = {{{.id = ServerId{1}}, true}}}).empty());
            memory.end(ServerId{1}, std::make_shared<ServerOutcome>(ServerOutcome{{}, {.tick = fromEpochMillis(lateAt)}}));
            QCOMPARE(memory.earlier().late.empty(), lateAt < 20'000);
        }
    }
};

QTEST_GUILESS_MAIN(tst_ReplicaVerdict)
#include "tst_replicaverdict.moc"
