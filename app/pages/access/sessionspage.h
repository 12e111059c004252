#pragma once

#include "pages/access/accesspage.h"

namespace mdash::console {

/// Active sessions on all nodes.
class SessionsPage final : public AccessPage
{
    Q_OBJECT

public:
    SessionsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

private:
    void load() override;
};

} // namespace mdash::console
