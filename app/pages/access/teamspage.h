#pragma once

#include "pages/access/accesspage.h"

namespace mdash::console {

/// The teams of the organisation, their members and permissions.
class TeamsPage final : public AccessPage
{
    Q_OBJECT

public:
    TeamsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

private:
    void load() override;
    void addNamingActions();
    void addMembersTab();
    void addGrantsTab();
};

} // namespace mdash::console
