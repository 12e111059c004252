#pragma once

#include "api/licence.h"
#include "client/clusterclient.h"
#include "models/jobs.h"
#include "widgets/page.h"

class QLabel;
class QPushButton;

namespace mdash::console {

class LicenceInstallForm;
class LicenceUsageView;
class RowsView;

/// Which licence holds on the whole cluster and until when, what each node believes, those before it, and a place for another one.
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
    [[nodiscard]] QWidget *makeCards();
    [[nodiscard]] QWidget *makeFacts();
    void showLicence(const LicenceReport &licence);
    void showBadge(const LicenceReport &licence);
    void askDetails();
    template<typename Type>
    void askDetail(const QString &path, std::function<void(const Result<Type> &)> take);
    void chooseRequestFile();
    void askToRemove();
    void remove();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_beliefs, m_history;
    Banner *m_state, *m_question;
    QLabel *m_company, *m_instance, *m_from, *m_until, *m_allows, *m_afterwards, *m_installed, *m_id;
    QPushButton *m_remove;
    LicenceInstallForm *m_form;
    RowsView *m_beliefsView, *m_historyView;
    LicenceUsageView *m_usage;
    LicenceReport m_licence;
    int m_openDetails = 0;
};

} // namespace mdash::console
