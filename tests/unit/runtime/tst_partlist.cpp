#include "platform/feature/partlist.h"

#include <QStringList>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

struct Base
{
    QStringList log;
};

struct Storage // belongs to the parent list
{
    explicit Storage(Base &) {}
    int depth = 3;
};

struct Named
{
    QString name;
};

struct Service : Named
{
    explicit Service(Base &base) : Named{u"floor"_s}, log(base.log) { log += u"floor made"_s; }
    ~Service() { log += u"floor ended"_s; }
    void paint() { log += u"floor painted"_s; }
    static QString material() { return u"wood"_s; }

    QStringList &log;
};

struct Routes : Named
{
    using Dependencies = Uses<Service, Storage>;
    Routes(Base &base, Dependencies deps)
        : Named{u"chair"_s}, service(deps.get<Service>()), height(deps.get<Storage>().depth + 1), log(base.log)
    {
        log += u"chair made"_s;
    }
    ~Routes() { log += u"chair ended"_s; }

    Service &service;
    int height;
    QStringList &log;
};

using Below = PartList<Base, const NoParts, Storage>;
using Application = PartList<Base, Below, Service, Routes>;

template<class Part>
concept IsPainted = requires(Part &part) { part.paint(); };

} // namespace

class tst_partlist : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parts_areCreatedInOrderAndDestroyedInReverse()
    {
        Base base;
        {
            Below below(base, noParts);
            Application application(base, below);
            QCOMPARE(base.log, QStringList({u"floor made"_s, u"chair made"_s}));
        }
        QCOMPARE(base.log.mid(2), QStringList({u"chair ended"_s, u"floor ended"_s}));
    }

    void dependencies_areFoundInTheListAndInItsParent()
    {
        Base base;
        Below below(base, noParts);
        Application application(base, below);
        QCOMPARE(&application.get<Routes>().service, &application.get<Service>());
        QCOMPARE(application.get<Routes>().height, 4);
    }

    void each_callsOnlyPartsThatHaveTheHook()
    {
        Base base;
        Below below(base, noParts);
        Application application(base, below);
        base.log.clear();
        application.each([](IsPainted auto &part) { part.paint(); });
        QCOMPARE(base.log, QStringList(u"floor painted"_s));
    }

    void all_returnsThePartsInListOrder()
    {
        Base base;
        Below below(base, noParts);
        Application application(base, below);
        QStringList names;
        for (const Named *part : application.all<Named>())
            names += part->name;
        QCOMPARE(names, QStringList({u"floor"_s, u"chair"_s}));
    }

    void eachType_needsNoInstance()
    {
        QStringList materials;
        PartList<Base, Below, Service>::eachType([&]<class Part>(std::type_identity<Part>) { materials += Part::material(); });
        QCOMPARE(materials, QStringList(u"wood"_s));
    }
};

QTEST_APPLESS_MAIN(tst_partlist)
#include "tst_partlist.moc"
