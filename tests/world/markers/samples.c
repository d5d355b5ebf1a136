/* The requests whose bodies cannot be guessed from the names of their fields, and those that the test does not make.

   A step is a request's name and its body as JSON with single quotes, or a node's name and a command. In it:

       %        free text: a word goes here. So it does into each text field that the step leaves out
       ~        an empty field that may refuse a word, or drop it. So may a field with any other text
       $NAME    the id of a subject (subjects.c); $=NAME is its value, and $+NAME makes a new one for this sample
       $id      the id that the last command has told; $name: what the last field `name` has got

   A field named `item` or `items` gets an indicator, and one named `marks` gets marks; their texts are fields too. What is written
   about a subject as TALK, TOPIC, REQUEST or PERMISSION has to end with it. */
#include "tests/world/markers/markers.h"

#define DISPUTE(object) "b: objection add $+" object " --value right.example --text % --json"
#define ASKS_PERMISSION "b: permission ask $+ours --to c --reason %"
#define PERMITS         "b: permission grant $+theirs --for a --to c"
#define GRANTS          "a: permission grant $+ours --for b --to c"
#define ROW             "'address':{'hex':'c633640720'},'country':'AT','type':'spam','seen_ms':1770026400000"

const struct sample samples[] = {
    /* --- objects --- */
    {OBJECT, {"publish {'tlp':3,'recipients':['b'],'list':'~'}", "publish items {}", "publish commit {}"}, {0}},
    {OBJECT, {"a: publish <list.txt|%> --title % --summary % --tlp amber --to b"}, {0}},
    {OBJECT, {"a: publish <%.txt|Minutes on % of today> --file --tlp amber --to b"}, {0}},
    {OBJECT, {"correct {'id':'$ours','reason':'%','changes':['x_remark=%'],'text':'~'}"}, {"$+ours"}},
    {OBJECT, {"recall {'cause':1,'ids':['$ours'],'reason':'%','kept':'~'}"}, {"$+ours"}},
    {OBJECT, {"publication recall {'id':'$ours','reason':'%'}"}, {"$+ours"}},
    {OBJECT, {"sighting {'object':'$theirs','count':1}"}, {0}},
    {OBJECT, {"share {'object':'$theirs','readers':['c']}"}, {PERMITS}},
    {OBJECT, {"whole share {'id':'$theirs','readers':['c'],'note':'~'}"}, {PERMITS}},
    {OFFICE, {"erase {'values':[{'kind':3,'value':'$=ours'}],'reason':'%'}"}, {"$+ours"}},
    {OFFICE, {"nodes erase {'name':'$=ours','note':'order'}"}, {"$+ours"}},

    /* --- talk --- */
    {TALK, {"comment add {'id':'$theirs','text':'%'}"}, {0}},
    {TALK, {"comment add {'id':'$theirs','text':'%','disputes':true,'unblock':true}"}, {"$+theirs"}},
    {TALK, {"comment add {'id':'$grouped','text':'%','readers':true,'value':'~'}"}, {0}},
    {TALK, {"comment close {'name':'$grouped'}"}, {"$+grouped", "b: comment add $grouped --readers --text %"}},
    {OBJECT, {"comment accept {'id':'$id'}"}, {DISPUTE("ours")}},
    {OBJECT, {"objection accept {'id':'$ours'}"}, {"b: objection add $+ours --text %"}},
    {TALK, {"objection decline {'id':'$ours','reason':'%'}"}, {DISPUTE("ours")}},
    {TOPIC, {"topic start {'group':'net','title':'%','text':'%','tlp':3,'key':'~'}"}, {0}},
    {TOPIC, {"topic reply {'id':'$topic','text':'%','key':'~'}"}, {0}},
    {TALK, {"a: alert send --kind warning --about % --text % --tlp amber --to b"}, {0}},
    {NOTICE, {"constituent alert {'to':'sector:all','text':'%','tlp':3,'corrects':'~'}"}, {0}},
    {TALK, {"tag add {'subjects':['$theirs'],'tags':['%'],'filter':'~'}"}, {0}},
    {TALK, {"tag remove {'subjects':['$theirs'],'tags':['gone'],'filter':'~'}"}, {0}},
    {TALK, {"alert seen {'id':'$alert'}"}, {0}},

    /* --- permissions --- */
    {PERMISSION, {"permission ask {'object':'$theirs','readers':['c']}"}, {"$+theirs"}},
    {PERMISSION, {"permission grant {'object':'$ours'}"}, {ASKS_PERMISSION}},
    {PERMISSION, {"permission deny {'object':'$ours','reason':'%'}"}, {ASKS_PERMISSION}},
    {PERMISSION, {"permission withdraw {'object':'$ours','reason':'%'}"}, {GRANTS}},
    {PERMISSION, {"whole ask {'id':'$report','readers':['c']}"}, {"$+report"}},
    {PERMISSION, {"whole grant {'id':'$ours','note':'~'}"}, {ASKS_PERMISSION}},
    {PERMISSION, {"whole deny {'id':'$ours','note':'%'}"}, {ASKS_PERMISSION}},
    {PERMISSION, {"whole withdraw {'id':'$ours','note':'%'}"}, {GRANTS}},

    /* --- requests for information, and findings --- */
    {REQUEST,
     {"request send "
      "{'asked':'b','inquiry.kind':2,'inquiry.urgency':1,'inquiry.about':2,'inquiry.about_text':'%','inquiry.follows':'~',"
      "'inquiry.attached':['~']}"},
     {0}},
    {REQUEST, {"request tell {'id':'$asked','state':6,'reason':'%'}"}, {"$+asked"}},
    {REQUEST, {"request extend {'id':'$asked','by_ms':86400000,'reason':'%'}"}, {"$+asked"}},
    {REQUEST, {"a: request answer $asked --text %"}, {"$+asked"}},
    {OFFICE, {"request preserve {'id':'$order','hold.scope':4,'hold.what':'%'}"}, {"$+order"}},
    {FINDING,
     {"notify begin {'group':'net','source':'~'}", "notify send {'rows':[{" ROW ",'name':'%','account':'~','cells':['%','%']}]}",
      "notify end {}"},
     {0}},
    {FINDING, {"notify tell {'group':'net','problem':'spam','tlp':3}"}, {0}},
    {FINDING, {"notify mark {'id':'$finding','state':2,'choice':{'to':'~','about':'~','words':'~','type':'~','rows':['~']}}"}, {0}},

    /* --- cases and holds --- */
    {RECORD, {"case open {'name':'%'}"}, {0}},
    {RECORD, {"case incident {'name':'%','tlp':3,'constituent':'%','type':'~','abroad':'~','deadlines':'~'}"}, {0}},
    {RECORD,
     {"case step {'name':'Stork','step':'handled','values':['~'],'to':['~'],'countries':'~','sent':'~'}"},
     {"a: case open Stork --constituent Clinic"}},
    {RECORD, {"case add {'name':'Wren'}"}, {0}},
    {RECORD, {"case amend {'name':'Wren','id':'$draft'}"}, {"$+draft"}},
    {RECORD, {"case tie {'name':'Wren','kind':1,'id':'$asked'}"}, {0}},
    {RECORD, {"case remove {'name':'Wren','note':'$record'}"}, {"$+record"}},
    {RECORD, {"a: case mark Wren $record --role victim"}, {"$+record"}},
    {RECORD, {"case erase {'name':'Brief','note':'%'}"}, {"a: case open Brief"}},
    {RECORD, {"a: case add Wren <copy.csv|value,kind,label,author,id\n$=theirs,domain,TLP:AMBER,b,$theirs\n>"}, {"$+theirs"}},
    {OFFICE, {"evidence hold {'name':'$held','note':'%'}"}, {"$+held"}},
    {OFFICE, {"evidence release {'name':'$held','note':'%'}"}, {"a: evidence hold $+held --order 7"}},
    {OFFICE, {"whole hold {'id':'$held','note':'%'}"}, {"$+held"}},
    {OFFICE, {"whole release {'id':'$held','note':'%'}"}, {"a: evidence hold $+held --whole --order 7"}},
    {OFFICE, {"evidence hold standing {'scope':4,'what':'%','order':'%'}"}, {0}},

    /* --- the agency's own affairs --- */
    {OFFICE, {"matter acknowledge {'name':'$id','note':'%'}"}, {"$+alert", "a: matter list --kind alert --json"}},
    {OFFICE, {"reason {'name':'%'}"}, {0}},
    {OFFICE, {"exception {'name':'%'}"}, {0}},
    {OFFICE, {"observed start {'purpose':'%','days':30}"}, {0}},
    {OPEN, {"subscription add {'name':'%','filter':'value = \\'%\\'','exit':3}"}, {0}},
    {OPEN, {"group create {'name':'%','ceiling':5,'threshold':1}", "a: group add $name b"}, {0}},
    {OPEN, {"group link {'name':'net','agreement':'~'}"}, {0}},
    {OPEN,
     {"group profile "
      "{'name':'net','country':'AT','release':'no','email':'duty@%','phone':'+12025550123','networks':'192.0.2.0/"
      "24','asns':'64500'}"},
     {0}},
    {OPEN, {"introduce {'agency':'c','readers':['b']}"}, {0}},
    {OPEN,
     {"a: agreement propose <agreement.yaml|agreement: %\nparties: [self, c]\nclauses: [{from: any, to: any, label_max: "
      "TLP:RED}]>"},
     {0}},
};
const size_t sample_count = COUNT(samples);

const struct exemption exemptions[] = {
    {"user add,user link,user reset,user change,user lock,user remove,user end,user welcome,user passphrase,factor enrol,"
     "own passphrase,sso finish,sso token,token add,token remove,token plain,token definitions,live clients,"
     "guest add,guest change,guest remove",
     "accounts and logins: their texts stay in the agency's files of access, and are about no object",
     "name,role,label,collections,rights,address,device,code,state,issuer,origin,token,keys,problem,userinfo,recipients,"
     "certificate,"
     "tool,about,body"},
    {"chain,trust,invite,join,join accept,trust accept,trust psk,trust suspend,trust resume,trust third-country,trust "
     "member,history,"
     "grant confirm,grant discard,grant one-person,reload,parcel remove,parcel key,parcel trust",
     "they name a partner, key, grant or file of settings; a name for a partner stays here",
     "chain,prekeys,name,note,as,address,partners,code,fingerprint,agency,key,file"},
    {"group add,group remove,group admins,group join,group leave,group close,group confirm,group follow,group unfollow,group card,"
     "agreement sign,agreement terminate,notify accept,notify unroute,notify load",
     "they name a group, agreement, member or route that exists",
     "name,agencies,admins,file,card,group,member,entries,code,budgets"},
    {"constituent add,constituent edit,constituent remove,constituent unlink,constituent load,constituent link,"
     "constituent serve,constituent answer,constituent confirm,constituent reject",
     "the table stays in the agency, and an answer only names hosts that exist",
     "name,networks,asns,domains,sector,contact,language,link"},
    {"fetch add,fetch remove,fetch now,fetch retry,fetch allow", "the settings of a list; what it fetches goes through \"publish\"",
     "name,to,wish,note"},
    {"subscription remove,subscription rewind,case close,case assign,ledger sign,evidence release standing,match --tell",
     "they name something that exists; a reason goes only to the ledger", "name,note,value"},
    {"hit ask,hit list", "partners get blinded values, in which no word can be found; police/test_hits.c tries them",
     "case_name,values,partners"},
    {"hit community,hit offer,hit withdraw,hit alarm,hit alarm end",
     "members get blinded values and tags; community/test_asking.c tries them", "group,values,filter,cases,name"},
    {"agreement propose,case revise", "a command prepares their bodies, and has a sample", "text,name,items,budgets"},
    {"privacy erase,erase for another node", "steps of an erasure, which needs a preview or a second node",
     "value,marks,reason,by"},
    {"publication event,publication gone", "they name an event's objects within an open publication", "uuids,ids"},
    {"group choose", "it names a group, and one of its two histories", "name,note"},
    {"lint,misp search", "they keep no text; a sighting has only the value of its object",
     "recipients,own_source,who,list,address,body"},
};
const size_t exemption_count = COUNT(exemptions);
