#pragma once

#include "simulator/users.h"

namespace mdash::simulator {

/// Requires a delivery for each firing and each resolution. A debt begins when the receiver's state differs from the truth, and grows older
/// while some node could pay it. That of a firing remains after the alert has ended.
class PagingCheck
{
public:
    PagingCheck(World &world, const Users &users) : m_world(world), m_users(users) {}

    void add(const Delivery &delivery);
    /// Call every second.
    void step();
    /// Call at the end of the run.
    void finish();

private:
    struct Debt
    {
        QString name;
        int value; // odd for a firing
        Millis since, age{0};

        [[nodiscard]] bool isFiring() const { return value % 2 == 1; }
        [[nodiscard]] Check check() const;
        [[nodiscard]] QString text() const;
    };
    struct Alert
    {
        const Delivery *last = nullptr;
        int value = 0; // the truth
        int heardValue = 0; // the last during which the receiver held the alert as firing
        int judgedValue = -1; // the last that has had a debt since the last delivery
    };

    [[nodiscard]] int valueOf(const Signal &signal) const;
    [[nodiscard]] int valueOfDatabaseAlert();
    void follow(const QString &name, int value);
    [[nodiscard]] bool hasEnded(const Debt &debt) const { return m_alerts.at(debt.name).value != debt.value; }
    [[nodiscard]] std::set<int> witnessesOf(const Debt &debt) const;
    [[nodiscard]] bool canCopiesPay(const Debt &debt, const Signal &signal) const;
    [[nodiscard]] bool isLastDeliveryKnown(const Debt &debt) const;
    [[nodiscard]] bool isPayable(const Debt &debt) const;
    [[nodiscard]] Millis timeAllowedFor(const Debt &debt) const;
    [[nodiscard]] const Fault *excuseFor(const Debt &debt) const;
    [[nodiscard]] bool isShownAsFailed(const Debt &debt) const;
    void judge(const Debt &debt);

    World &m_world;
    const Users &m_users;
    std::map<QString, Alert> m_alerts;
    std::vector<Debt> m_debts;
    Millis m_usableAt{0}; // the database, for alerting
};

} // namespace mdash::simulator
