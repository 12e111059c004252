#pragma once

#include "api/licence.h"
#include "client/clusterclient.h"
#include "models/jobs.h"
#include "widgets/page.h"

namespace mdash::console {

class FactList;
class LicenceInstallForm;
class LicenceUsageView;
class RowsView;

/// The cluster's licence, its status on each node, its history, and a form to install another one.
class LicencePage final : public Page
{
    Q_OBJECT

public:
    LicencePage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void saveRequest(const QString &path);

protected:
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    [[nodiscard]] QWidget *createCards();
    void showLicence(const LicenceReport &licence);
    void showBadge(const LicenceReport &licence);
    void fetchDetails();
    template<typename Type>
    void fetchDetail(const QString &path, std::function<void(const Result<Type> &)> take);
    void chooseRequestFile();
    void confirmRemove();
    void remove();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_nodeStatuses, m_history;
    Banner *m_state, *m_prompt;
    QAction *m_remove = nullptr;
    FactList *m_facts;
    LicenceInstallForm *m_form;
    RowsView *m_nodeStatusesView, *m_historyView;
    LicenceUsageView *m_usage;
    LicenceReport m_licence;
    int m_openDetails = 0;
};

} // namespace mdash::console
