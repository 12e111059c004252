#pragma once

#include "api/administration.h"
#include "pages/access/accesspage.h"

namespace mdash::console {

/// All organisations of the cluster with their members, for server administrators.
class OrganisationsPage final : public AccessPage
{
    Q_OBJECT

public:
    OrganisationsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

private:
    void load() override;
    void addNamingActions();
    void addMembersTab();
    [[nodiscard]] OrganisationHit selected() const { return selectedValue().value<OrganisationHit>(); }
};

} // namespace mdash::console
